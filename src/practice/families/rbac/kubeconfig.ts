// The goal that creates a kubeconfig for a ServiceAccount or for a new user. Its checks connect with that file.

import type { TaskCheck } from '../checks.ts';
import { kubeconfigDocs, kubernetesDocs } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { type Manifest, toYaml } from '../manifests.ts';
import { namespaceNames, teamNames } from '../names.ts';
import { heredoc, onHost, script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, taughtIn } from '../text.ts';
import { describeSubject, drawSubject, listPrerequisites, type Subject, usernameOf } from './access.ts';

interface KubeconfigSpec {
  namespace: string;
  subject: Subject;
  credential: 'token' | 'secret' | 'certificate';
  group: string;
  days: number;
}

const host = 'controlplane';
const directory = '/opt/access';
const pathOf = ({ subject }: KubeconfigSpec): string => `${directory}/${subject.name}.conf`;
const signingRequest = ({ subject: { name }, days }: KubeconfigSpec): Manifest => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name },
  spec: { signerName: 'kubernetes.io/kube-apiserver-client', expirationSeconds: days * 86400, usages: ['client auth'] },
});

function requestCertificate(spec: KubeconfigSpec): string {
  const {
    subject: { name },
    group,
    days,
  } = spec;
  return script(
    stepComment('Create a key and a certificate request', 'CN becomes the username, and O the group.'),
    onHost(
      host,
      `openssl genrsa -out ${name}.key 2048`,
      `openssl req -new -key ${name}.key -subj /CN=${name}/O=${group} -out ${name}.csr`,
    ),
    stepComment(
      'Submit a CertificateSigningRequest',
      `${days} days are ${days * 86400} seconds. \`request\` is the encoded file on one line, so append it with a command instead of pasting it.`,
      credentialDocs('certificate'),
    ),
    heredoc(onHost(host, 'cat > csr.yaml'), toYaml(signingRequest(spec))),
    onHost(host, `echo "  request: $(base64 -w0 ${name}.csr)" >> csr.yaml`, 'kubectl apply -f csr.yaml'),
    stepComment('Approve it, and save the certificate'),
    onHost(host, `kubectl certificate approve ${name}`),
    'sleep 5',
    onHost(host, `kubectl get csr ${name} -o jsonpath='{.status.certificate}' | base64 -d > ${name}.crt`),
  );
}

function requestSecret({ subject: { name }, namespace }: KubeconfigSpec): string {
  const metadata = { name: `${name}-token`, namespace, annotations: { 'kubernetes.io/service-account.name': name } };
  return script(
    stepComment(
      'Create a token Secret',
      '`kubectl create token` issues only tokens that expire. A controller adds a permanent one to this Secret.',
      credentialDocs('secret'),
    ),
    heredoc(
      onHost(host, 'kubectl apply -f -'),
      toYaml({ apiVersion: 'v1', kind: 'Secret', metadata, type: 'kubernetes.io/service-account-token' }),
    ),
    'sleep 5',
  );
}

function writeKubeconfig(spec: KubeconfigSpec, contextNamespace = spec.namespace): string {
  const {
    subject: { name },
    namespace,
    credential,
    days,
  } = spec;
  const config = `kubectl config --kubeconfig=${pathOf(spec)}`;
  const [flags, note] = {
    token: [
      `--token=$(kubectl create token ${name} -n ${namespace} --duration=${days * 24}h)`,
      `\`$(…)\` inserts a new token. Its duration is ${days} × 24 = ${days * 24} hours.`,
    ],
    secret: [
      `--token=$(kubectl get secret ${name}-token -n ${namespace} -o jsonpath='{.data.token}' | base64 -d)`,
      '`$(…)` inserts the decoded token from the Secret.',
    ],
    certificate: [`--client-certificate=${name}.crt --client-key=${name}.key --embed-certs`],
  }[credential];
  return script(
    credential === 'secret' && requestSecret(spec),
    credential === 'certificate' && requestCertificate(spec),
    stepComment(
      'Add the cluster to a new kubeconfig',
      'Copy the server address from your own kubeconfig. `--embed-certs` stores the certificate itself instead of its path.',
      kubeconfigDocs,
    ),
    onHost(host, 'kubectl config view --minify | grep server'),
    `server=$(ssh ${host} kubectl config view --minify -o 'jsonpath={.clusters[0].cluster.server}')`,
    `ssh ${host} "${config} set-cluster kubernetes --server=$server --certificate-authority=/etc/kubernetes/pki/ca.crt --embed-certs"`,
    stepComment('Add the user and the context', note),
    onHost(
      host,
      `${config} set-credentials ${name} ${flags}`,
      `${config} set-context ${name} --cluster=kubernetes --user=${name} --namespace=${contextNamespace}`,
      `${config} use-context ${name}`,
    ),
  );
}

const verifyKubeconfig = (spec: KubeconfigSpec): string =>
  script(
    stepComment(
      'Verify the identity and the context',
      'Compare the username, the groups and the namespace with the task.',
    ),
    withOutput(onHost(host, `kubectl --kubeconfig=${pathOf(spec)} auth whoami`), '^(?:Username|Groups)'),
    onHost(
      host,
      `kubectl --kubeconfig=${pathOf(spec)} config get-contexts`,
      `grep -c data: ${pathOf(spec)}`,
      spec.credential === 'certificate' && `openssl x509 -in ${spec.subject.name}.crt -noout -dates`,
    ),
  );

/** Prints how long the credential of the kubeconfig is valid: in hours from its issue, or "unlimited". */
function printLifetime(spec: KubeconfigSpec): string {
  const field = (name: string): string =>
    `kubectl --kubeconfig=${pathOf(spec)} config view --flatten --minify -o jsonpath='{.users[0].user.${name}}'`;
  const hours = (from: string, to: string): string => `echo $(( (${to} - ${from} + 1800) / 3600 ))`;
  if (spec.credential === 'certificate') {
    const date = (flag: string): string =>
      `$(date +%s -d "$(${field('client-certificate-data')} | base64 -d | openssl x509 -noout -${flag} | cut -d= -f2)")`;
    return hours(date('startdate'), date('enddate'));
  }
  const claim = (name: string): string => `$(echo "$claims" | grep -o '"${name}":[0-9]*' | cut -d: -f2)`;
  return script(
    `payload=$(${field('token')} | cut -d. -f2 | tr '_-' '/+')`,
    'while [ $(( $(printf %s "$payload" | wc -c) % 4 )) != 0 ]; do payload="$payload="; done',
    'claims=$(echo "$payload" | base64 -d)',
    `if [ -z "$claims" ]; then echo none; elif [ -z "${claim('exp')}" ]; then echo unlimited; else ${hours(claim('iat'), claim('exp'))}; fi`,
  );
}

/** Runs a command on the host. Each expectation is a CEL condition on its `result`, and the text to show. `found` is CEL that describes the `output`. */
const createCommandCheck = (
  id: string,
  title: string,
  why: string,
  weight: number,
  command: string,
  expected: [string, string][],
  found = 'output',
): TaskCheck & { kind: 'host' } => ({
  id,
  kind: 'host',
  title,
  why,
  weight,
  host,
  run: { result: command },
  conditions: expected.map(([that, expect]) => ({
    that,
    expect,
    found: `[result.stdout.trim()].map(output, output == "" ? "the kubeconfig is missing or does not work" : ${found})[0]`,
  })),
});

const prints = (text: string | number): string => `result.stdout.trim() == "${text}"`;

function createContentChecks(kubectl: string): TaskCheck[] {
  const fields = '(client-certificate|client-key|token|password|exec|auth-provider|as)(-data|File)?';
  const list = (flags: string, pattern: string): string =>
    `${kubectl} config view${flags} | grep -oE '^ +${pattern}:' | tr -d ' :' | xargs`;
  const found = '"a file with " + output.replace(" ", ", ")';

  const portable = createCommandCheck(
    'portable',
    'The kubeconfig is self-contained',
    'Referenced files are missing on other computers.',
    20,
    list(' --minify', `(certificate-authority(-data)?|${fields})`),
    [
      [
        'result.stdout.trim().matches("^certificate-authority-data( client-certificate-data client-key-data| token)+$")',
        'an embedded CA certificate and an embedded credential',
      ],
    ],
    found,
  );
  const single = createCommandCheck(
    'one-credential',
    'The kubeconfig has no other credentials',
    'Every credential in the file is handed over with it.',
    8,
    `echo $(${list('', fields)}) $(${kubectl} auth whoami | grep -o kubernetes-admin)`,
    [
      [
        'result.stdout.trim().matches("^(token(File)?|(client-certificate(-data)?)? ?(client-key(-data)?)?)$")',
        'only the new credential',
      ],
    ],
    found,
  );

  return [
    { ...portable, needs: ['context'] },
    { ...single, kept: true },
  ];
}

function createKubeconfigChecks(spec: KubeconfigSpec): TaskCheck[] {
  const { namespace, subject, credential, group, days } = spec;
  const kubectl = `kubectl --kubeconfig=${pathOf(spec)}`;
  const view = (template: string): string => `${kubectl} config view --minify -o jsonpath='${template}'`;
  const identity: [string, string][] = [
    [`result.stdout.split(" ")[0] == "${usernameOf(subject)}"`, `the username ${usernameOf(subject)}`],
  ];
  if (credential === 'certificate')
    identity.push([
      `result.stdout.trim().endsWith(" ${group} system:authenticated") && size(result.stdout.trim().split(" ")) == 3`,
      `the group ${group}, and no other`,
    ]);
  // The credential can be examined only in a kubeconfig that works.
  const ofCredential = [
    createCommandCheck(
      'identity',
      `The kubeconfig authenticates as ${subject.name}`,
      'The identity comes from the credential, not from the name of the user entry in the file.',
      45,
      `${kubectl} auth whoami -o jsonpath='{.status.userInfo.username} {.status.userInfo.groups[*]}'`,
      identity,
    ),
    createCommandCheck(
      'lifetime',
      'The credential has the required lifetime',
      'A client stops working when its credential expires, and a stolen credential works until then.',
      20,
      printLifetime(spec),
      [
        credential === 'secret'
          ? [prints('unlimited'), 'a token with an unlimited lifetime']
          : [
              prints(days * 24),
              `a lifetime of ${days} days for the ${credential === 'certificate' ? 'client certificate' : 'token'}`,
            ],
      ],
      'output.matches("^[0-9]+$") ? (int(output) % 24 == 0 ? string(int(output) / 24) + (output == "24" ? " day" : " days") : output + (output == "1" ? " hour" : " hours")) : output',
    ),
  ];

  return [
    ...ofCredential.map((check) => ({ ...check, weight: 20, needs: ['context'] })),
    createCommandCheck(
      'connection',
      'The kubeconfig connects to the cluster',
      'A context needs the address of the API server, its CA and a valid credential.',
      20,
      `${kubectl} auth whoami`,
      [['result.status == 0', 'an authenticated request']],
    ),
    createCommandCheck(
      'context',
      `The current context uses namespace ${namespace}`,
      'Commands without a namespace flag use the namespace of the current context.',
      15,
      view('{.current-context}/{.contexts[0].context.namespace}'),
      [[`result.stdout.trim().endsWith("/${namespace}")`, `a current context with the namespace ${namespace}`]],
    ),
    ...createContentChecks(kubectl),
  ];
}

const credentialNotes: Record<KubeconfigSpec['credential'], string> = {
  token: '`kubectl create token` issues a token that is valid for one hour, unless you set `--duration`.',
  secret:
    'A Secret of the type `kubernetes.io/service-account-token` gets a token that does not expire. Its data is base64-encoded.',
  certificate:
    'The CN of a client certificate is the username, and its O is the group. Request it with a CertificateSigningRequest for the signer `kubernetes.io/kube-apiserver-client`.',
};

const serviceAccountDocs = (section: string) =>
  kubernetesDocs(
    'Configure Service Accounts for Pods',
    'tasks/configure-pod-container/configure-service-account',
    'service account',
    section,
  );

const credentialDocs = (credential: KubeconfigSpec['credential']) =>
  credential === 'certificate'
    ? kubernetesDocs(
        'Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest',
        'tasks/tls/certificate-issue-client-csr',
        'issue client certificate',
        'Create a Kubernetes CertificateSigningRequest',
      )
    : serviceAccountDocs(
        `Manually create ${credential === 'secret' ? 'a long-lived' : 'an'} API token for a ServiceAccount`,
      );

function describeCredential({ subject, credential, group, days }: KubeconfigSpec): string {
  if (credential === 'certificate')
    return `Issue an API server client certificate for the user ${code(subject.name)} in the group ${code(group)}. It must be valid for ${days} days.`;
  return `Create a token for ${describeSubject(subject)}. It must ${credential === 'secret' ? 'not expire' : `be valid for ${days} days`}.`;
}

export const kubeconfigGoal = defineGoal<KubeconfigSpec>({
  id: 'kubeconfig',
  levels: [2, 3],
  draw(draw, level) {
    const namespace = draw.name(namespaceNames);
    const credential = draw.pick(level === 2 ? ['token', 'secret', 'token', 'secret', 'certificate'] : ['certificate']);
    const subject = drawSubject(draw, namespace, [credential === 'certificate' ? 'User' : 'ServiceAccount']);
    return { namespace, subject, credential, group: draw.name(teamNames), days: draw.pick([30, 45, 60, 90]) };
  },
  outline: ({ credential }) => ({
    title: `Create a kubeconfig for a ${credential === 'certificate' ? 'new user' : 'ServiceAccount'}`,
    skills: ['kubeconfig', credential !== 'certificate' && 'service-accounts'],
    minutes: credential === 'certificate' ? 11 : 7,
    shape: [credential],
  }),
  build(spec) {
    const { namespace, subject, credential } = spec;
    return {
      namespace,
      host,
      docs: [kubeconfigDocs, credentialDocs(credential)],
      setup: listPrerequisites([namespace], [subject], []),
      prepare: [`ssh ${host} mkdir -m 777 ${directory}`],
      task: {
        steps: [
          taughtIn(
            spec.credential === 'certificate'
              ? 'certificate-signing#submit-the-certificatesigningrequest'
              : 'service-accounts#tokens',
            gradedBy(describeCredential(spec), 'lifetime', 'identity'),
          ),
          `On ${code(host)}, create the kubeconfig ${code(pathOf(spec))}. Its current context must connect to this cluster with that credential, and use the namespace ${code(namespace)} by default.`,
          gradedBy('Embed the credential and the CA certificate in the file.', 'portable'),
        ],
        passage: 'certificate-signing#create-or-read-another-kubeconfig-file',
        constraints: ['Do not include any other credentials.'],
      },
      hints: [
        gradedBy(credentialNotes[credential], 'identity'),
        gradedBy(
          'Run `kubectl config --kubeconfig=FILE` with `set-cluster`, `set-credentials`, `set-context` and `use-context`. `--embed-certs` copies certificates into the file.',
          'connection',
          'portable',
        ),
      ],
      checks: createKubeconfigChecks(spec),
      solution: script(writeKubeconfig(spec), verifyKubeconfig(spec)),
      exemptions: [
        { proof: 'verification', scripts: ['short-lived.sh'], reason: 'No short command shows when a token expires.' },
      ],
      wrong: [
        taskScript(
          'admin-copy',
          'You copied your own kubeconfig, which has the credentials of an administrator.',
          onHost(host, `kubectl config view --raw > ${pathOf(spec)}`),
        ),
        taskScript('default-namespace', 'The context uses the `default` namespace.', writeKubeconfig(spec, 'default')),
        taskScript(
          'short-lived',
          'You created a credential that expires after one day.',
          writeKubeconfig({ ...spec, days: 1, credential: credential === 'secret' ? 'token' : credential }),
        ),
        spareScript('portable', writeKubeconfig(spec).replaceAll(' --embed-certs', '')),
      ],
      breaks: { 'admin-copy': ['context', 'constraints'], 'default-namespace': ['context'] },
      explanation: [
        'A context combines a cluster, a user and a namespace. The identity comes from the credential, not from the name of the user entry, and it has no permissions until a binding grants some.',
      ],
    };
  },
});
