// Lists the add-on components that users can install in a cluster. Each runs as a program in containers.
import type { Component } from '../../client/index.ts';
import { argoCd } from './argocd/index.ts';
import { calicoNode } from './calico/agent.ts';
import { tigeraOperator } from './calico/operator.ts';
import { certManager } from './certmanager/index.ts';
import { csiProvisioner } from './csi/index.ts';
import { flannel } from './flannel.ts';
import { gatewayFabric } from './gateway/index.ts';
import { ingressNginx } from './ingressnginx/index.ts';
import { keeper } from './keeper/index.ts';
import { metallb } from './metallb/index.ts';
import { proportionalAutoscaler } from './proportionalAutoscaler.ts';
import { traefik } from './traefik/index.ts';
import { weave } from './weave.ts';

export const installableComponents: readonly Component[] = [
  flannel,
  calicoNode,
  weave,
  tigeraOperator,
  csiProvisioner,
  gatewayFabric,
  ingressNginx,
  keeper,
  metallb,
  argoCd,
  certManager,
  traefik,
  proportionalAutoscaler,
];
