// Simulates the Tigera operator, which installs Calico.

import type { Component } from '../../../client/index.ts';
import { calicoVersionFor } from '../../calico/operator.ts';
import { createAddonComponent } from '../addonController.ts';
import { reconcileCalico } from './sync.ts';

const group = 'operator.tigera.io';

export const tigeraOperator: Component = createAddonComponent({
  name: 'tigera-operator',
  watches: {
    [`installations.${group}`]: '*v1.Installation',
    [`apiservers.${group}`]: '*v1.APIServer',
    [`goldmanes.${group}`]: '*v1.Goldmane',
    [`whiskers.${group}`]: '*v1.Whisker',
    'deployments.apps': '*v1.Deployment',
    'daemonsets.apps': '*v1.DaemonSet',
  },
  sync({ client, env }, _, { now }) {
    reconcileCalico(client, now, calicoVersionFor(env.TIGERA_OPERATOR_INIT_IMAGE_VERSION ?? ''));
    return undefined;
  },
});
