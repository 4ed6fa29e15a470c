// The inputs and the result of an authorizer.
import type { KubeObject } from '../../apimachinery/object.ts';
import type { LazyObjectList } from '../storage.ts';
import type { AuthenticatedUser } from '../users.ts';

/** Read access to roles and bindings. */
export interface RbacRuleSource {
  find(resource: 'roles' | 'clusterroles', name: string, namespace?: string): KubeObject | undefined;
  /** Returns the same array until a binding changes, so that it can serve as a cache key. */
  list(resource: 'rolebindings' | 'clusterrolebindings', namespace?: string): LazyObjectList;
}

/** The request attributes that authorizers evaluate. */
export interface AuthorizationAttributes {
  user: AuthenticatedUser;
  verb: string;
  isResource: boolean;
  /** The URL path of a non-resource request. */
  path: string;
  group: string;
  resource: string;
  subresource: string;
  namespace: string | undefined;
  name: string | undefined;
}

export interface AuthorizationDecision {
  allowed: boolean;
  /** The reason for the decision, as reported by SubjectAccessReview. */
  reason: string;
}

/** Lists the objects of a built-in resource, for authorizers that need more than roles and bindings. */
export type AuthorizerObjectLister = (resource: string, namespace?: string) => readonly KubeObject[];

/** To defer to the next authorizer, returns undefined or a non-allowing decision with a reason. */
export type RequestAuthorizer = (
  attributes: AuthorizationAttributes,
  rules: RbacRuleSource,
  objects: AuthorizerObjectLister,
) => AuthorizationDecision | undefined;
