// The family `gen-packaging`: Helm, Kustomize, CustomResourceDefinitions and operators.
import type { TaskFamily } from '../family.ts';
import { definitionGoal } from './definition.ts';
import { discoveryGoal } from './discovery.ts';
import { installGoal, templateGoal } from './install.ts';
import { kustomizeGoal } from './kustomize.ts';
import { rollbackGoal, upgradeGoal } from './lifecycle.ts';
import { operatorGoal } from './operator.ts';
import { uninstallGoal } from './uninstall.ts';

export const packagingFamily: TaskFamily = {
  id: 'gen-packaging',
  title: 'Helm, Kustomize and CRDs',
  domain: 'cluster-architecture',
  skills: ['api-discovery', 'crds', 'helm', 'kustomize'],
  checksOfSkills: {
    helm: ['version'],
    crds: ['store', 'ready', 'crds', 'scope'],
    'api-discovery': ['store', 'explain', 'field', 'scope'],
  },
  goals: [
    installGoal,
    templateGoal,
    upgradeGoal,
    rollbackGoal,
    uninstallGoal,
    kustomizeGoal('create'),
    kustomizeGoal('extend'),
    definitionGoal,
    operatorGoal,
    discoveryGoal,
  ],
};
