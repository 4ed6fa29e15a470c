// The phases of a Pod. Mirrors IsPodTerminal in pkg/api/v1/pod/util.go.

/** Whether the Pod has succeeded or failed. Its containers never run again. */
export const isPodTerminal = (pod: { metadata: object; status?: { phase?: string } } | undefined): boolean =>
  pod?.status?.phase === 'Succeeded' || pod?.status?.phase === 'Failed';
