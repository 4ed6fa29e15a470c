// The identity of an authenticated user, as the API server sees it.
import type { Json } from '#lib/json.ts';

export interface AuthenticatedUser {
  name: string;
  groups: readonly string[];
  uid?: string;
  extra?: Record<string, readonly string[]>;
}

export const anonymousUser: AuthenticatedUser = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

export const serviceAccountUser = (namespace: string, name: string): AuthenticatedUser => ({
  name: `system:serviceaccount:${namespace}:${name}`,
  groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
});

/** The key in `UserInfo.extra` that identifies the credential used to authenticate. */
export const credentialIdKey = 'authentication.kubernetes.io/credential-id';

/** Converts a user to an authentication.k8s.io UserInfo. */
export const toUserInfo = ({ name, uid, groups, extra }: AuthenticatedUser): Json => ({
  username: name,
  ...(uid ? { uid } : {}),
  groups,
  ...(extra ? { extra } : {}),
});
