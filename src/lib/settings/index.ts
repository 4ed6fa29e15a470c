// The settings that each program declares, and the types that let code read only those. To read a new setting, add it
// to `simulated` or `partial` in the program's file.
import type { Json } from '../json.ts';
import { addonSettings } from './addons.ts';
import { containerdSettings } from './containerd.ts';
import { etcdSettings } from './etcd.ts';
import { kubeApiserverSettings } from './kubeApiserver.ts';
import { kubeControllerManagerSettings } from './kubeControllerManager.ts';
import { kubeletSettings } from './kubelet.ts';
import { kubeProxySettings } from './kubeProxy.ts';
import { kubeSchedulerSettings } from './kubeScheduler.ts';

export const settingsDeclarations = {
  'kube-apiserver': kubeApiserverSettings,
  'kube-controller-manager': kubeControllerManagerSettings,
  'kube-scheduler': kubeSchedulerSettings,
  etcd: etcdSettings,
  kubelet: kubeletSettings,
  'kube-proxy': kubeProxySettings,
  containerd: containerdSettings,
  ...addonSettings,
};

export type ConfigurableProgram = keyof typeof settingsDeclarations;

type ReadableSetting<Program extends ConfigurableProgram> = (typeof settingsDeclarations)[Program][
  | 'simulated'
  | 'partial'][number];

type WithoutDashes<Name> = Name extends `--${infer Flag}` ? Flag : never;

/** The flags that code may read, without dashes. Feature gates are declared one by one. */
export type DeclaredFlag<Program extends ConfigurableProgram> = [Program] extends [never]
  ? never
  : WithoutDashes<ReadableSetting<Program>> | 'feature-gates';

export interface FlagReader<Name extends string> {
  readonly get: (name: Name) => string | undefined;
  readonly has: (name: Name) => boolean;
}

/** A program's parsed command line, restricted to its declared flags. */
export type DeclaredFlags<Program extends ConfigurableProgram> = FlagReader<DeclaredFlag<Program>>;

/** The flags that both kube-controller-manager and kube-scheduler declare. */
export type LeaderElectedFlag = DeclaredFlag<'kube-controller-manager'> & DeclaredFlag<'kube-scheduler'>;

type FirstField<Path> = Path extends `${infer Field}.${string}` ? Field : Path;
type PathsBelow<Path, Field extends string> = Path extends `${Field}.${infer Rest}` ? Rest : never;

/** The declared fields that are lists of objects. */
type ListField = 'profiles' | 'enabled' | 'disabled';

type FieldTree<Path extends string> = {
  readonly [Field in FirstField<Path>]?: Field extends Path
    ? Json
    : Field extends ListField
      ? readonly FieldTree<PathsBelow<Path, Field>>[]
      : FieldTree<PathsBelow<Path, Field>>;
};

/** A decoded configuration file, restricted to the program's declared fields. */
export type DeclaredConfig<Program extends ConfigurableProgram> = FieldTree<
  Exclude<ReadableSetting<Program>, `--${string}`> | 'featureGates'
>;

type Segments<Path> = Path extends `${infer Field}.${infer Rest}` ? Field | Segments<Rest> : Path;

/** The keys that occur in the program's declared paths, for a file whose structure depends on its version. */
export type DeclaredKey<Program extends ConfigurableProgram> = Segments<ReadableSetting<Program>>;
