// The environment for programs that tests spawn, without the variables that configure the developer's own clusters.
const { NODE_EXTRA_CA_CERTS: _, CKA_LAB_SHELL: __, KUBECONFIG: ___, CKA_LAB_KUBERNETES: ____, ...rest } = process.env;

export const cleanProcessEnv: NodeJS.ProcessEnv = rest;
