// The commands that users mean when they guess a name that cka-lab does not have.

/** Other words for each command, by its path. */
const synonyms: Readonly<Record<string, string>> = {
  labs: 'list ls search find tasks exercises questions scenarios',
  start: 'begin new practice',
  task: 'show question current',
  check: 'verify grade validate evaluate done finish',
  hint: 'tip clue',
  solution: 'answer answers solve reveal',
  review: 'result results history',
  reset: 'restart retry redo',
  stop: 'quit exit end cancel abort close',
  exam: 'mock',
  progress: 'score stats statistics',
  plan: 'today settings',
  tutorial: 'learn lesson lessons course',
  docs: 'man manual documentation',
  open: 'continue resume app',
  sandbox: 'playground',
  shell: 'bash sh terminal',
  kubectl: 'k',
  'drill sprint': 'sprint',
};

const examSynonyms: Readonly<Record<string, string>> = {
  'exam list': 'ls',
  'exam start': 'begin new take',
  'exam task': 'show question',
  'exam cancel': 'discard abort',
  'exam finish': 'submit grade check end stop quit',
  'exam report': 'result results score review',
};

const kubectlVerbs = 'get describe create apply delete edit run expose scale rollout logs exec explain top'.split(' ');

/** `parent` is the path of the command before the unknown word. Returns a command line without the program. */
export function guessCommand(parent: string, word: string): string | undefined {
  if (parent === '' && kubectlVerbs.includes(word)) return `kubectl ${word}`;
  const table = parent === '' ? synonyms : parent === 'exam' ? examSynonyms : {};
  return Object.entries(table).find(([, words]) => words.split(' ').includes(word.toLowerCase()))?.[0];
}
