// Why an admission plugin has refused a request. It stays inside the simulator: a real response has only the message.

export type AdmissionReason =
  | { type: 'missingReference'; kind: 'ServiceAccount' | 'PriorityClass' | 'RuntimeClass'; name: string }
  /** `amounts` is not set if a container does not specify the resources. */
  | {
      type: 'quota';
      name: string;
      resources: readonly string[];
      amounts?: { requested: string; used: string; limited: string };
    }
  /** The first violation. `limitType` is Container, Pod or PersistentVolumeClaim. */
  | { type: 'limitRange'; name: string; resource: string; limitType: string; message: string }
  | { type: 'podSecurity'; level: string; violations: readonly string[] }
  /** `denial` is not set if the call has failed. */
  | { type: 'webhook'; name: string; denial?: string }
  | { type: 'policy'; name: string; message: string };
