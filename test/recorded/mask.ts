// Replaces values that differ between two real clusters with placeholders, on both sides of a comparison.

export type Mask = (lines: readonly string[]) => string;
type Replacement = readonly [pattern: RegExp, placeholder: string];

const unambiguous = 'bcdfghjklmnpqrstvwxz2456789'; // the alphabet of generated name suffixes
const commonValues: Replacement[] = [
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)/g, '<time>'],
  [/\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, '<date>'],
  [/\b\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)? \+0000 UTC/g, '<date>'],
  [/\b[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4}\b/g, '<date as in C>'],
  [/(?<=[a-z]-|\bmodifiedAt=)1\d{9}\b/g, '<seconds>'],
  [/\brelease: +\d+ bytes/g, 'release: <n> bytes'],
  [/^[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ \S+\] /gm, '<log> '],
  [/\/tmp\/(?:session|compare|shipped)-\w+(?:\/work)?/g, '<home>'],
  [/\b0x[0-9a-f]{8,}\b/g, '<pointer>'],
  [/\bResource Version:( +)\d+/g, 'Resource Version:$1<rv>'],
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '<uid>'],
  [/\bresourceVersion: ?"\d+"/g, 'resourceVersion: "<rv>"'],
  [/"resourceVersion": ?"\d+"/g, '"resourceVersion": "<rv>"'],
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, '<jwt>'],
  [/\b[a-z0-9]{6}\.[a-z0-9]{16}\b/g, '<bootstrap-token>'],
  [/\b(?:LS0t|MII)[A-Za-z0-9+/=]{40,}/g, '<certificate>'],
  [new RegExp(`-[${unambiguous}]{6,10}-[${unambiguous}]{5}\\b`, 'g'), '-<hash>-<suffix>'],
  [new RegExp(`-[${unambiguous}]{8,10}\\b`, 'g'), '-<hash>'],
  [new RegExp(`-[${unambiguous}]{5}\\b`, 'g'), '-<suffix>'],
  [/((?:pod-template|controller-revision)-hash(?:=|": ?"?|: "?))[\w-]+/g, '$1<hash>'],
  [/-\d{8}(?=\b|-)/g, '-<minute>'],
  [
    /\b(?:10\.(?:9[6-9]|1[01]\d)\.\d+\.\d+|10\.244\.\d+\.\d+|192\.168\.\d+\.\d+|172\.30\.\d+\.\d+|192\.0\.2\.\d+)\b/g,
    '<ip>',
  ],
  [/\b3[0-2]\d{3}(?=\/(?:TCP|UDP|SCTP)\b)/g, '<node-port>'],
  [/\b(nodePort"?: ?)3[0-2]\d{3}\b/g, '$1<node-port>'],
  [/( {2,}|\(x\d+ over |^)\d+(?:y\d+d|d\d+h|h\d+m|m\d+s|[ydhms])(?=\s|\)|$)/gm, '$1<age>'],
  [/\(x\d+ over /g, '(x<n> over '],
  [/\b(HealthCheck NodePort: +)3[0-2]\d{3}\b/g, '$1<node-port>'],
  [/\(lasts \d+[smh]\)/g, '(lasts <age>)'],
  [/\bX509SHA256=[0-9a-f]+/g, 'X509SHA256=<hash>'],
  [/\bkubectl-edit-\d+/g, 'kubectl-edit-<n>'],
  [/^(\s*(?:Container ID|Image ID):\s+).*$/gm, '$1<id>'],
  [/^(\s*(?:- )?(?:containerID|imageID): ).*$/gm, '$1<id>'],
];

/** Masked only in the recordings of nodes. */
const nodeValues: Replacement[] = [
  // Timestamps. Each format has its own placeholder, so that a wrong format is a difference.
  [/\b[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d UTC \d{4}\b/g, '<date as in C>'],
  [/\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4} GMT/g, '<date of openssl>'],
  [/\b[A-Z][a-z]{2} \d\d, \d{4} \d\d:\d\d UTC/g, '<date of kubeadm>'],
  [/\b\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d\b/g, '<date of a log>'],
  [/\bsince [A-Z][a-z]{2} \d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC; .* ago/g, 'since <date>; <ago>'],
  [/^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d (\S+) (\S+?)\[\d+\]:/gm, '<when> $1 $2[<pid>]:'],
  [/\b[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ /g, '<log> '],
  [/(?<=@)1\d{9}\b/g, '<seconds>'], // in the name of a kubelet's self-signed CA

  // Durations.
  [/\((?:\d+[ydhms])+ ago\)/g, '(<ago>)'],
  [/\b(?:\d+ (?:second|minute|hour|day)s?|About an? (?:minute|hour)|Less than a second) ago\b/g, '<ago>'],
  [/\b(in|healthy after|took|took =) \d+(?:\.\d+)?(?:µs|ms|s)\b/g, '$1 <took>'],
  [/\(\d+(?:\.\d+)?(?:µs|ms|s) including waiting\)/g, '(<took> including waiting)'],
  [/"took":"[^"]+"/g, '"took":"<took>"'],
  [/\bafter \d+ m(?:s|illiseconds)\b/g, 'after <took>'], // curl

  // Generated names.
  [/(?<![0-9a-z])[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '<uid>'],
  [/\bapiserver-[a-z2-7]{26}\b/g, 'apiserver-<hash>'],
  [/\b10-244-\d+-\d+/g, '<ip-with-dashes>'],

  // Containers and their images.
  [/\b(?:sha256:)?[0-9a-f]{64}\b/g, '<digest>'],
  [/(^|[ "=[])[0-9a-f]{12,16}(?=$|[ ",\]:])/gm, '$1<id>'],
  [/_[0-9a-f]{32}\b/g, '_<hash>'], // the log directory of a static Pod
  [/\bImage size: \d+ bytes/g, 'Image size: <n> bytes'],
  [/\.\.\d{4}(?:_\d\d){5}\.\d+/g, '..<time>'], // the data directory of a ConfigMap volume
  [/\/proc\/self\/fd\/\d+/g, '/proc/self/fd/<n>'],

  // Processes and connections.
  [/\b(pid|fd)=\d+/g, '$1=<n>'],
  [/^(LISTEN +)\d+/gm, '$1<n>'],
  [/:\d{5}(?=->)|:(?:32[89]|3[3-9]\d|[4-6]\d\d)\d\d\b(?<=^(?:ESTAB|tcp6?) .*)/gm, ':<port>'], // a client's port
  [/\brestart counter is at \d+/g, 'restart counter is at <n>'],
  [/^( +(?:Main PID|Tasks|Memory|CPU): )[\d.]+\w*/gm, '$1<n>'],
  [/\bGOMAXPROCS=\d+/g, 'GOMAXPROCS=<n>'],

  // etcd's sizes, revisions and counts, and the table borders whose width depends on them.
  [/\b\d+(?:\.\d+)? [kMG]B\b/g, '<size>'],
  [/^[0-9a-f]{6,8}, \d+, \d+, (?=<size>)/gm, '<hash>, <n>, <n>, '],
  [/\d+%(, <size>, (?:true|false), (?:true|false)), \d+, \d+, \d+,/g, '<n>%$1, <n>, <n>, <n>,'],
  [/(?<=\| +)(?:[0-9a-f]{7,8}|\d+%?)(?= +\|)/g, '<n>'],
  [/^\+(?:-+\+)+$/gm, '+-+'],

  // kubeadm's temporary directories, and dig's query IDs and remaining TTLs.
  [/(?<=\/etc\/kubernetes\/tmp\/kubeadm-[a-z-]*[a-z])-?\d[\d-]*/g, '-<n>'],
  [/(?<=, status: [A-Z]+, id: )\d+/g, '<n>'],
  [/\t\d+(?=\tIN\t)/g, '\t<ttl>'],
];

/** Masks the numbers in the tables of ps, top, free and crictl stats, except those in the column of commands. */
function maskProcessTable(text: string): string {
  const heading = /^(?:(?=.*\b(?:PID|CPU %)(?: |$))[A-Z%+/ ]+| +total +used +free.*|top - .*)$/m.exec(text);
  if (!heading) return text;
  const commandColumn = heading[0].search(/\b(?:COMMAND|CMD)$/);
  const maskRow = (row: string): string => {
    const end = commandColumn < 0 ? row.length : commandColumn;
    const columns = row.slice(0, end).replace(/(?:^ *|(?<= ))\d[\d.:]*(?:[kmgti]*b?|%)(?=[ ,]|$)/gi, '<n>');
    return columns.replace(/ +/g, ' ') + row.slice(end);
  };
  return text.slice(0, heading.index) + text.slice(heading.index).replace(/^.+$/gm, maskRow);
}

/** Removes the padding of columns, including the spaces that helm prints before a tab. */
export const collapseSpaces = (text: string): string => text.replace(/ {2,}/g, '  ').replace(/ +(?=\t|$)/gm, '');

const createMask =
  (replacements: readonly Replacement[], prepare = (text: string) => text): Mask =>
  (lines) => {
    const text = lines.join('\n');
    let masked = prepare(text);
    // The hunk under an "is immutable" error has Go's field names. The hunks of `kubectl diff` are compared.
    if (!/^\+\+\+ /m.test(text))
      masked = masked.replace(/^@@ -\d+(?:,\d+)? \+\d+(?:,\d+)? @@\n(?:[ +-].*(?:\n|$))*/gm, '<diff>\n');
    for (const [pattern, placeholder] of replacements) masked = masked.replace(pattern, placeholder);
    // The width of a masked value affects the columns after it.
    return masked === text ? text : collapseSpaces(masked);
  };

export const maskClientOutput = createMask(commonValues);
export const maskNodeOutput = createMask([...commonValues, ...nodeValues], maskProcessTable);
