// Types of plainExports.mjs, for vitest.config.ts.
export function plainExports(root: string): {
  name: string;
  transform(code: string, path: string): { code: string; map: null } | undefined;
};
