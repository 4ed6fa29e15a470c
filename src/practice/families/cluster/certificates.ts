// The goal `certificates`: inspect, renew or reissue the certificates that kubeadm manages.

import { expectThat, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceNames } from '../names.ts';
import { adminKubectl, onHost, script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import { certificateFiles, describeFile, linesOf } from './common.ts';

const host = 'controlplane';
const pki = '/etc/kubernetes/pki';

const certificates = [
  { name: 'apiserver', file: 'apiserver.crt', role: 'the serving certificate of the API server', issuer: 'kubernetes' },
  {
    name: 'apiserver-kubelet-client',
    file: 'apiserver-kubelet-client.crt',
    role: 'the client certificate that the API server presents to kubelets',
    issuer: 'kubernetes',
  },
  {
    name: 'apiserver-etcd-client',
    file: 'apiserver-etcd-client.crt',
    role: 'the client certificate that the API server presents to etcd',
    issuer: 'etcd-ca',
  },
  { name: 'etcd-server', file: 'etcd/server.crt', role: 'the serving certificate of etcd', issuer: 'etcd-ca' },
  {
    name: 'front-proxy-client',
    file: 'front-proxy-client.crt',
    role: 'the client certificate of the front proxy',
    issuer: 'front-proxy-ca',
  },
] as const;

interface CertificatesSpec {
  certificate: (typeof certificates)[number];
  change?: 'renew' | 'name';
  report?: 'expiry' | 'issuer';
  dnsName: string;
  /** Begins the name of the answer file. */
  filePrefix: string;
}

const showExpiration = (name: string): string =>
  withOutput(
    onHost(host, 'sudo kubeadm certs check-expiration'),
    '^(CERTIFICATE +EXPIRES +RESIDUAL TIME)',
    `^(${name} .*UTC +\\w+)`,
  );

const printNames = onHost(host, `sudo openssl x509 -noout -text -in ${pki}/apiserver.crt | grep DNS:`);

function renewCertificate({ certificate: { name, file, role } }: CertificatesSpec): Subtask {
  const [current, previous] = ['host.files', 'old'].map((files) => `${files}["${pki}/${file}"].certificates[0]`);
  const renewed = `${current}.notAfter`;
  return {
    id: 'renew',
    breaks: { all: ['constraints'], other: ['renewed', 'constraints'] },
    steps: [`Using kubeadm, renew ${role}. It must be valid for one year. You do not need to restart any component.`],
    passage: 'certificates#renew-certificates',
    checks: [
      {
        id: 'renewed',
        kind: 'host',
        title: 'The certificate is renewed',
        why: 'Connections that use a certificate fail as soon as it expires.',
        weight: 50,
        host,
        remember: [`${pki}/${file}`],
        conditions: [
          expectThat(
            ['subject', 'issuer'].map((field) => `${current}.${field} == ${previous}.${field}`).join(' && '),
            'the previous subject and issuer',
            'a different certificate',
          ),
          {
            that: `${renewed} > host.now + duration("8400h") && ${renewed} < host.now + duration("8800h")`,
            expect: 'a certificate that is valid for a year',
            found: `"it expires at " + string(${renewed})`,
          },
        ],
      },
    ],
    inspect: script(
      stepComment('Find the certificate that expires soon', `kubeadm names ${role} ${code(name)}.`),
      showExpiration(name),
    ),
    run: script(
      stepComment(
        'Renew only that certificate',
        'The task does not require a restart. Otherwise, restart the component afterward, because not all of them reload their certificates.',
      ),
      onHost(host, `sudo kubeadm certs renew ${name}`),
    ),
    verify: showExpiration(name),
    wrong: [
      taskScript(
        'all',
        'You renewed all certificates instead of only the one that the task names.',
        onHost(host, 'sudo kubeadm certs renew all'),
      ),
      taskScript(
        'other',
        'You renewed a different certificate than the one that the task names.',
        onHost(host, 'sudo kubeadm certs renew etcd-peer'),
      ),
    ],
    hint: '`kubeadm certs renew --help` describes each certificate.',
    explanation: '`kubeadm certs renew` signs a new certificate with the existing CA, and keeps its subject and names.',
  };
}

function listNameChecks(dnsName: string): TaskCheck[] {
  const sans = (files: string): string => `${files}["${pki}/apiserver.crt"].certificates[0].sans`;

  return [
    {
      id: 'names',
      kind: 'host',
      title: 'The certificate has the new name and all previous ones',
      why: 'A client rejects a certificate that does not list the name or address that it connected to.',
      weight: 40,
      host,
      remember: [`${pki}/apiserver.crt`],
      conditions: [
        { that: `"${dnsName}" in ${sans('host.files')}`, expect: `the name ${dnsName}`, found: sans('host.files') },
        {
          that: `${sans('old')}.filter(name, !(name in ${sans('host.files')})) == []`,
          expect: 'no previous name missing from apiserver.crt',
        },
      ],
    },
    {
      id: 'served',
      needs: ['names'],
      kind: 'host',
      title: 'The API server presents the new certificate',
      why: 'Clients verify the certificate that the running API server presents against the cluster CA.',
      weight: 30,
      host,
      within: 90,
      run: { request: `${adminKubectl} --tls-server-name ${dnsName} get --raw /readyz` },
      conditions: [expectThat('request.status == 0', `a verified connection to ${dnsName}`, 'the connection fails')],
    },
  ];
}

function addName({ dnsName }: CertificatesSpec): Subtask {
  const remove = `sudo mv ${pki}/apiserver.crt ${pki}/apiserver.key /root/`;
  const issue = (names: string): string =>
    `sudo kubeadm init phase certs apiserver --apiserver-cert-extra-sans ${names}`;
  const restart = 'sudo crictl stop $(sudo crictl ps -q --name kube-apiserver) && sleep 40';
  const all = `localhost,127.0.0.1,${dnsName}`;
  return {
    id: 'name',
    steps: [
      gradedBy(
        `Reissue the serving certificate of the API server so that it is also valid for ${code(dnsName)}. Keep all of its current names and addresses.`,
        'names',
      ),
      taughtIn(
        'certificates#renew-certificates',
        gradedBy('Ensure that the API server presents the new certificate.', 'served'),
      ),
    ],
    passage: 'certificates#add-a-name-to-the-api-server-s-certificate',
    checks: listNameChecks(dnsName),
    inspect: script(
      stepComment(
        'Read the current names',
        'kubeadm adds the node and the Service `kubernetes` by itself. `localhost` and `127.0.0.1` are extra, so you must pass them again.',
      ),
      withOutput(printNames, '(DNS:localhost)', '(IP Address:127\\.0\\.0\\.1)'),
    ),
    run: script(
      stepComment(
        'Reissue the certificate',
        'kubeadm creates it only if its files do not exist, so move them away first.',
      ),
      onHost(host, remove, issue(all)),
      stepComment('Restart the API server', 'The kubelet starts a new container when you stop the running one.'),
      onHost(host, restart),
    ),
    verify: script(
      withOutput(printNames, `(DNS:${dnsName})`, '(DNS:localhost)'),
      withOutput(onHost(host, `kubectl get --raw /readyz --tls-server-name ${dnsName}`), 'ok'),
    ),
    wrong: [
      taskScript(
        'renew',
        'You only renewed the certificate, which keeps its old names instead of adding the new one.',
        onHost(host, 'sudo kubeadm certs renew apiserver'),
      ),
      taskScript(
        'dropped',
        'You dropped the extra names of the old certificate.',
        onHost(host, remove, issue(dnsName), restart),
      ),
      spareScript(
        'served',
        onHost(host, remove, issue(all), 'sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/'),
        'sleep 30',
      ),
    ],
    hint: '`kubeadm init phase certs apiserver` creates the certificate if its files do not exist, and has a flag for extra names.',
    explanation:
      '`kubeadm certs renew` copies the names from the old certificate, so it cannot add one. Outside the exam, also add the name to `certSANs` in `kubeadm-config`.',
  };
}

function readCertificate({ certificate: { file, issuer }, change, report }: CertificatesSpec, path: string): string {
  const isExpiry = report === 'expiry';
  const print = `sudo openssl x509 -noout -${isExpiry ? 'enddate' : 'issuer'} -in ${pki}/${file}`;
  return script(
    change !== 'name' &&
      script(
        stepComment(
          'Find the file of the certificate',
          'The flags in the static Pod manifest show what each file is used for.',
        ),
        withOutput(
          onHost(
            host,
            `sudo grep crt /etc/kubernetes/manifests/${file.startsWith('etcd') ? 'etcd' : 'kube-apiserver'}.yaml`,
          ),
          `pki/${file}`,
        ),
      ),
    stepComment(
      `Write the ${isExpiry ? 'expiration date' : 'name of the issuer'}`,
      isExpiry && '`cut` keeps the text after the equals sign.',
    ),
    onHost(host, print, isExpiry ? `${print} | cut -d= -f2 > ${path}` : `echo ${issuer} > ${path}`),
  );
}

function reportCertificate(spec: CertificatesSpec): Subtask {
  const {
    certificate: { file, role, issuer },
    change,
    report,
  } = spec;
  const fileName = `${spec.filePrefix}-${report}.txt`;
  const path = `/opt/report/${fileName}`;
  const isExpiry = report === 'expiry';
  const subject = isExpiry ? 'expiration date' : "issuer's common name (CN)";
  const read = (own: string, option: string): string =>
    `sudo openssl x509 -noout -${option} -in ${pki}/${own} | sed "s/.*= *//"`;
  const print = `sudo openssl x509 -noout -${isExpiry ? 'enddate' : 'issuer'} -in ${pki}/${file}`;
  const save = (own: string, option: string): string => onHost(host, `${read(own, option)} > ${path}`);
  const expected = isExpiry ? 'actual.stdout.trim().split(" ").filter(word, word != "")' : `["${issuer}"]`;
  return {
    id: 'report',
    steps: [
      paragraph(
        `Write only the ${subject} of ${change ? 'the new certificate' : role} to ${code(path)} on \`controlplane\`.`,
        isExpiry && 'Use the format that `openssl x509` prints.',
      ),
    ],
    passage: 'certificates#check-expiration',
    checks: [
      {
        id: 'report',
        kind: 'host',
        title: `${fileName} contains the ${subject}`,
        why: 'The certificates of a cluster come from three different CAs, and can expire at different times.',
        weight: 30,
        host,
        ...(isExpiry && { run: { actual: read(file, 'enddate') } }),
        conditions: [
          {
            that: `${linesOf(path)}.map(l, l.split("=")[size(l.split("=")) - 1].replace("Not After :", "").split(" ").filter(word, word != "")) == [${expected}]`,
            expect: `only the ${subject} of that certificate`,
            found: describeFile(path),
          },
        ],
      },
    ],
    run: readCertificate(spec, path),
    verify: onHost(host, print, `cat ${path}`),
    wrong: [
      taskScript(
        'field',
        `You wrote the ${isExpiry ? 'start date' : 'subject'} instead.`,
        save(file, isExpiry ? 'startdate' : 'subject'),
      ),
      taskScript(
        'file',
        'You read a different certificate than the one that the task names.',
        isExpiry ? save('ca.crt', 'enddate') : save(issuer === 'kubernetes' ? 'etcd/ca.crt' : 'ca.crt', 'issuer'),
      ),
    ],
    hint: `\`openssl x509 -noout -text -in FILE\` prints a certificate. The files are in ${code(pki)}.`,
    explanation: 'A kubeadm cluster has three CAs: one for Kubernetes, one for etcd, and one for the front proxy.',
  };
}

function buildCertificatesTask(spec: CertificatesSpec): TaskContent {
  const { certificate, change, report } = spec;
  const shorten =
    `printf "apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nkubernetesVersion: ` +
    `v__K8S_VERSION__\\ncertificateValidityPeriod: 480h0m0s\\n" > /tmp/short.yaml && ` +
    `kubeadm certs renew ${certificate.name} --config /tmp/short.yaml && rm /tmp/short.yaml`;
  const context = {
    renew: 'One of the control plane certificates on `controlplane` expires soon.',
    name: `Clients will connect to the API server through the DNS name ${code(spec.dnsName)}.`,
    report: 'An audit requires details of a control plane certificate. The cluster was created with kubeadm.',
  };
  return composeTask(
    [
      change === 'renew' && renewCertificate(spec),
      change === 'name' && addName(spec),
      report && reportCertificate(spec),
    ],
    {
      profile: 'solo',
      // Its domain makes the task hide a fault, but its items say what to do.
      symptoms: [
        change && {
          passage:
            change === 'name'
              ? 'certificates#add-a-name-to-the-api-server-s-certificate'
              : 'certificates#renew-certificates',
          tutorial: 'users',
        },
        report && { passage: 'certificates#check-expiration', tutorial: 'users', checks: ['report'] },
      ],
      host,
      context: [context[change ?? 'report']],
      constraints: [`Do not renew or replace any ${change ? 'other ' : ''}certificate.`],
      docs: [
        kubernetesDocs(
          'Certificate Management with kubeadm',
          'tasks/administer-cluster/kubeadm/kubeadm-certs',
          'kubeadm certs',
        ),
        kubernetesDocs('PKI certificates and requirements', 'setup/best-practices/certificates', 'pki certificates'),
      ],
      hints: [
        '`kubeadm certs check-expiration` lists the certificates, and the static Pod manifests show what each file is used for.',
      ],
      prepare: [onHost(host, 'mkdir -m 777 /opt/report'), change !== 'name' && onHost(host, shorten)],
      checks: [
        {
          id: 'others',
          kind: 'unchanged',
          title: `The ${change ? 'other ' : ''}certificates are unchanged`,
          why: 'Replacing a certificate requires a restart of its component, and replacing a CA invalidates all that it signed.',
          weight: 15,
          host,
          paths: certificateFiles.filter((path) => !change || path !== `${pki}/${certificate.file}`),
        },
      ],
    },
  );
}

export const certificatesGoal = defineGoal<CertificatesSpec>({
  id: 'certificates',
  draw(draw, level) {
    const dnsName = `api.${draw.name(namespaceNames)}.example.com`;
    const filePrefix = draw.fork('file').pick(['cert', 'certificate', 'tls', 'pki', 'audit', 'x509']);
    if (level === 3)
      return {
        certificate: certificates[0],
        change: 'name',
        dnsName,
        filePrefix,
        ...(draw.chance() && { report: 'expiry' }),
      };
    return {
      certificate: draw.pick(certificates),
      dnsName,
      filePrefix,
      ...(level === 2 && { change: 'renew' }),
      ...((level === 1 || draw.chance(0.75)) && { report: draw.pick(['expiry', 'expiry', 'issuer']) }),
    };
  },
  outline: ({ change, report }) => ({
    title: {
      renew: 'Renew a control plane certificate',
      name: 'Add a name to the API server certificate',
      report: 'Inspect a control plane certificate',
    }[change ?? 'report'],
    skills: ['certificates'],
    minutes: { renew: 5, name: 9, report: 3 }[change ?? 'report'],
    shape: [change, report],
  }),
  build: buildCertificatesTask,
});
