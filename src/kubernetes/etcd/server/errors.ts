// etcd's error messages and their gRPC status codes. Mirrors api/v3rpc/rpctypes/error.go.

export class RpcError extends Error {
  constructor(
    readonly code: string,
    readonly desc: string,
  ) {
    super(desc);
  }
}

const errorFactory = (code: string) => (text: string) => (): RpcError => new RpcError(code, `etcdserver: ${text}`);

const invalid = errorFactory('InvalidArgument');
const precondition = errorFactory('FailedPrecondition');
const outOfRange = errorFactory('OutOfRange');
const notFound = errorFactory('NotFound');
const unavailable = errorFactory('Unavailable');
const exhausted = errorFactory('ResourceExhausted');
const denied = errorFactory('PermissionDenied');
const unauthenticated = errorFactory('Unauthenticated');

export const etcdErrors = {
  emptyKey: invalid('key is not provided'),
  keyNotFound: invalid('key not found'),
  valueProvided: invalid('value is provided'),
  leaseProvided: invalid('lease is provided'),
  duplicateKey: invalid('duplicate key given in txn request'),
  tooLarge: invalid('request is too large'),
  badURLs: invalid('given member URLs are invalid'),
  compacted: outOfRange('mvcc: required revision has been compacted'),
  futureRevision: outOfRange('mvcc: required revision is a future revision'),
  ttlTooLarge: outOfRange('too large lease TTL'),
  noSpace: exhausted('mvcc: database space exceeded'),
  leaseNotFound: notFound('requested lease not found'),
  memberNotFound: notFound('member not found'),
  peerURLExists: precondition('Peer URLs already exists'),
  notEnoughStarted: precondition('re-configuration failed due to not enough started members'),
  notLearner: precondition('can only promote a learner member'),
  learnerNotReady: precondition('can only promote a learner member which is in sync with leader'),
  tooManyLearners: precondition('too many learner members in cluster'),
  notForLearner: precondition('rpc not supported for learner'),
  notLeader: precondition('not leader'),
  badTransferee: precondition('bad leader transferee'),
  noLeader: unavailable('no leader'),
  unhealthy: unavailable('unhealthy cluster'),
  rootUserMissing: precondition('root user does not exist'),
  rootRoleMissing: precondition('root user does not have root role'),
  userExists: precondition('user name already exists'),
  userEmpty: invalid('user name is empty'),
  userNotFound: precondition('user name not found'),
  roleExists: precondition('role name already exists'),
  roleEmpty: invalid('role name is empty'),
  roleNotFound: precondition('role name not found'),
  roleNotGranted: precondition('role is not granted to the user'),
  permissionNotGranted: precondition('permission is not granted to the role'),
  permissionDenied: denied('permission denied'),
  authNotEnabled: precondition('authentication is not enabled'),
  authFailed: invalid('authentication failed, invalid user ID or password'),
  badToken: unauthenticated('invalid auth token'),
  oldToken: invalid('revision of auth store is old'),
  badManagement: invalid('invalid auth management'),
};
