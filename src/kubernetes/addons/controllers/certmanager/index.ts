// Simulates the cert-manager controller with its SelfSigned and CA issuers. The build loads its implementation lazily.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { sync } from './sync.ts';

export const certManager: Component = createAddonComponent({
  name: 'cert-manager',
  watches: {
    'certificates.cert-manager.io': '*v1.Certificate',
    'certificaterequests.cert-manager.io': '*v1.CertificateRequest',
    'clusterissuers.cert-manager.io': '*v1.ClusterIssuer',
    'issuers.cert-manager.io': '*v1.Issuer',
    'ingresses.networking.k8s.io': '*v1.Ingress',
    secrets: '*v1.Secret',
  },
  logsErrors: true,
  sync,
});
