// kubeadm kubeconfig user: prints a kubeconfig for an additional user.

import type { CobraAction } from '#clients/cobra/index.ts';
import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { formatGoDuration } from '#lib/go/duration.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { logKlogWarning, printLines } from './host.ts';
import { loadInitConfiguration } from './loadConfig.ts';
import { clientUsages } from './phases/certificates.ts';
import { controlPlaneUrlOf } from './phases/configuration.ts';
import { checkValidityPeriod, issueKubeadmCertificate, loadKubeconfigCa } from './pki.ts';

const year = 365 * 86_400_000;

const user: CobraAction = function* ({ call, flags }) {
  const config = yield* loadInitConfiguration(call, flags.string('config'));
  const period = flags.duration('validity-period');
  const certificateValidityPeriod = formatGoDuration(period);
  if (period > year) {
    logKlogWarning(
      call,
      'kubeconfig.go:95',
      `WARNING: the specified certificate validity period ${certificateValidityPeriod} is longer than the default duration 8760h0m0s, this may increase security risks.`,
    );
  }

  const authority = loadKubeconfigCa(call, config.cluster.certificatesDir);
  checkValidityPeriod(call, 'ca', parseCertificate(authority.certificate));

  const name = flags.string('client-name');
  const token = flags.string('token');
  const subject = { CN: name, O: flags.list('org'), usages: clientUsages };
  const credential = token
    ? { token }
    : issueKubeadmCertificate(call, authority, subject, { ...config.cluster, certificateValidityPeriod }, name);
  printLines(
    call,
    formatKubeconfig({
      server: controlPlaneUrlOf(config),
      authority: authority.certificate,
      cluster: config.cluster.clusterName,
      user: name,
      credential,
    }),
  );
};

export const actions: Readonly<Record<string, CobraAction>> = { 'kubeconfig user': user };
