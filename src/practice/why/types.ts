// The types that all explainers share: questions, the links of a chain, causes, and the cluster that they examine.
import type { Cluster } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { PersistentVolumeClaim, Pod, Service } from '#kubernetes/apis/types.ts';
import type { AuthorizationAttributes } from '#kubernetes/apiserver/authorization/types.ts';
import type { ApiRequest, ApiResponse, Client } from '#kubernetes/client/index.ts';
import type { CommandEffects, FileAccess, PatchAttempt } from '#lib/effects.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';

/** A message of `locales/LANGUAGE/why/TOPIC.yaml`. Its key is `TOPIC.NAME`. */
export interface Sentence {
  key: string;
  params: Readonly<Record<string, string | number | Sentence>>;
}

/** A command that shows what a link says. */
export interface Demonstration {
  /** The host on which the user runs the command. `base` is the host that has the user's kubeconfig. */
  host: string;
  command: string;
  /** What the command prints, on standard output or standard error. If anything matches, it only has to succeed. */
  evidence: RegExp;
  /** Set if the command prints this file, which may be on the user's own computer. It is a word of a command line. */
  file?: string;
  /** The output reports the failure, and does not only show a setting. The first hint leads to such a command. */
  printsError?: true;
}

/** One link of a chain. */
export interface Step extends Demonstration {
  text: Sentence;
  /** The link only leads to the failure, so hints leave it out. */
  isHealthy?: boolean;
  /** Tried in order if the command does not show its evidence, as when an image lacks the program. */
  alternatives?: readonly Demonstration[];
}

/** Something that the user edits. `field` is a field path, a flag or a setting. */
export type Location =
  | { kind: string; name: string; namespace?: string | undefined; field?: string | undefined }
  /** `path` is a file, a directory or a systemd unit. */
  | { host: string; path: string; field?: string | undefined }
  /** Anything else. `input` is what the user typed, and `client` a part of a request. */
  | { text: Sentence; part?: 'input' | 'client' };

export interface Cause {
  text: Sentence;
  /** Alternatives: if two objects disagree, either one may be wrong. */
  where: readonly Location[];
  /**
   * A `limit` is one of the lab, an `echo` only repeats the command's error, and `wrongPort` is a Service's target port.
   * An `unparsable` manifest is not YAML. A `syntax` error is in any other one that a small edit makes valid.
   */
  kind?: 'limit' | 'echo' | 'wrongPort' | 'immutable' | 'wrongHost' | 'unparsable' | 'syntax';
  /** Set if the command has looked in one namespace for an object or a release that is in others. */
  namespaces?: { searched: string; actual: readonly string[] };
  /** The user's command without the mistake. */
  fix?: string | undefined;
}

/** The place where the user has typed a command. Nothing changes the cluster or a file. */
export interface UserShell {
  run(line: string, input?: string): Pick<CommandTrace, 'status' | 'output' | 'effects'>;
  /** `path` is a word of a command line. */
  readFile(path: string): string | undefined;
  /** Returns the paths of the files in a directory. On a simulated host, it includes the next level. */
  listFiles(directory: string): string[];
}

/** What a command line did on a copy of the cluster. */
export interface CommandTrace {
  host: string;
  command: string;
  /** Undefined if the command never exits. */
  status: number | undefined;
  /** Standard output and standard error. */
  output: string;
  /** The connections that were opened while it ran, oldest first, including DNS queries and those of other Pods. */
  flows: readonly NetworkFlow[];
  /** The requests of its API clients, oldest first. */
  requests: readonly { request: ApiRequest; response: ApiResponse }[];
  /** What the authorizers have denied during these requests. */
  denials: readonly AuthorizationAttributes[];
  /** The programs that it ran, and the first that failed. */
  effects?: Pick<CommandEffects, 'programs' | 'kubectl' | 'error' | 'writes' | 'dialError'>;
  /** The files of hosts that it has read or tested for, whether or not they exist. */
  lookups?: readonly FileAccess[];
  patches?: readonly PatchAttempt[];
  /** Set if the command ran in the user's own shell, with this file instead of the kubeconfig of `host`. */
  kubeconfig?: { path: string; text: string | undefined } | undefined;
  /** Set for a command that the user has typed. */
  shell?: UserShell | undefined;
}

/** The subject of each kind of question. */
interface Subjects {
  /** Why does this command fail? */
  command: { trace: CommandTrace };
  /** Why does this Deployment, ReplicaSet, StatefulSet, DaemonSet, Job or CronJob lack ready Pods? */
  workload: { object: KubeObject };
  /** Why does this HorizontalPodAutoscaler not scale? */
  autoscaler: { object: KubeObject };
  /** Why is this Pod not ready? */
  pod: { pod: Pod };
  /** Why is this Pod not scheduled? */
  scheduling: { pod: Pod };
  /** Why is this PersistentVolumeClaim not bound? `pod` is a Pod that waits for it. */
  claim: { claim: PersistentVolumeClaim; pod?: Pod };
  /** Why does this object still exist after it was deleted? */
  deletion: { object: KubeObject };
  /** What does this object report about itself? This is for the kinds that have no other question. */
  status: { object: KubeObject };
  /** Why does etcd on this host refuse writes? */
  etcdAlarm: { host: string };
  etcdData: { host: string; directory: string };
  /** Why is this request forbidden? `pod` has sent it. */
  access: { attributes: AuthorizationAttributes; pod?: Pod };
  /** Why does the API server respond to this request with an error? */
  request: { exchange: CommandTrace['requests'][number]; trace: CommandTrace };
  /**
   * Why does this connection fail, or get an HTTP status of 400 or above? `flows` has those around it. `pod` is the
   * client, which may no longer exist. `service` is set if a proxy has taken the address from its endpoints.
   */
  connection: {
    flow: NetworkFlow;
    flows: readonly NetworkFlow[];
    pod?: Pod | undefined;
    service?: Service | undefined;
  };
  /** Why does this name not resolve for the client with this IP address? */
  lookup: { name: string; client: string; flows: readonly NetworkFlow[]; pod?: Pod | undefined };
  /** Why does a client fail that has resolved `full`? `missing` is the same name in another search domain. */
  searchErrors: { full: string; missing: string; pod?: Pod | undefined };
  /** Why does this Service have no working endpoint? */
  service: { service: Service };
  /** Why does this Ingress, Gateway or route not serve requests? */
  route: { object: KubeObject };
  /** Why is this node not ready, or unable to start `pod`? */
  node: { name: string; pod?: Pod };
  /** Why is this static Pod not running? */
  mirrorPod: { pod: Pod };
  /** Why does this component, or this controller of kube-controller-manager, not act? */
  component: { name: 'kube-scheduler' | 'kube-controller-manager'; controller?: string };
  /** Why does the static Pod with this name in its manifest not work on this host? */
  staticPod: { host: string; name: string };
  /** Why does the program in this Pod of an add-on, such as CoreDNS, fail to start or to use the API server? */
  program: { pod: Pod };
  /** Why does the API server refuse a request of the component in this container? `name` is that of its Pod. */
  refusal: { component: string; name: string; namespace: string; container: string; message: string };
  /** Why does this agent not work on this node? */
  agent: { name: 'kube-proxy' | 'flannel'; node: string };
  /** Why can the API server not get logs from the kubelet of this node, or run commands there? */
  kubeletApi: { node: string; pod?: Pod | undefined };
  /** Why is this APIService not available? */
  apiService: { name: string };
  /** Why can kubectl on this host not reach the API server or authenticate? `trace` is the command that failed. */
  apiServer: { host: string; trace?: CommandTrace };
}

export type QuestionKind = keyof Subjects;
export type Question<Kind extends QuestionKind = QuestionKind> = { [K in Kind]: { about: K } & Subjects[K] }[Kind];

/** An explainer's result. With only steps, the cause is not certain. */
export interface Answer {
  steps: readonly Step[];
  cause?: Cause | undefined;
  next?: Question | undefined;
  /** The subject has no failure, or will recover without a change. */
  state?: 'healthy' | 'starting';
}

export interface WhyContext {
  /** A copy of the cluster. Explainers only read it. */
  readonly cluster: Cluster;
  /** An administrator's client. It throws `ConnectionRefusedError` while `cluster.transport` is undefined. */
  readonly client: Client;
  /** Runs a command line on a further copy, as the user would. It is slow, so prefer the function that decides. */
  run(host: string, command: string): CommandTrace;
  /** Returns the context of a further copy, which the caller may change. */
  fork(): WhyContext;
}

export type Explainer<Kind extends QuestionKind> = (question: Question<Kind>, context: WhyContext) => Answer;

/** Something that is unhealthy, for a `why` without arguments. */
export interface Symptom {
  /** The arguments of `why` that select it, such as `deployment/web -n shop`. */
  subject: string;
  question: Question;
}

/** The chain from a symptom to its cause. */
export interface Chain {
  steps: readonly Step[];
  cause: Cause | undefined;
  /** `unknown` is for an object that reports no failure, and that no explainer can test. */
  state: 'failing' | 'healthy' | 'starting' | 'unknown';
}
