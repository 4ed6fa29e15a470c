// Utilities shared by all API objects. This barrel loads every module, so import the individual files where startup
// time matters.

export * from '#lib/formats/ip.ts';
export * from '#lib/go/duration.ts';
export * from '#lib/go/goFormat.ts';
export * from '#lib/go/goTemplate.ts';
export * from '#lib/go/tabwriter.ts';
export * from '#lib/pki/x509.ts';
export * from '#lib/yaml/kyaml.ts';
export * from '#lib/yaml/yaml.ts';
export * from './fieldErrors.ts';
export * from './fields.ts';
export * from './hash.ts';
export * from './intOrString.ts';
export * from './jsonMerge.ts';
export * from './jsonPatch.ts';
export * from './jsonpath.ts';
export * from './labels.ts';
export * from './names.ts';
export * from './object.ts';
export * from './quantity.ts';
export * from './status.ts';
export * from './strategicDiff.ts';
