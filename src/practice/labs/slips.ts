// The kinds of slips: careless mistakes that can happen in any task. Checks, diagnoses, drills, reviews and reports share them.

interface SlipDescription {
  title: string;
  /** What happened, for the report of an exam. */
  mistake: string;
  /** What prevents the slip. It may contain inline code. */
  habit: string;
  /** Replaces `habit` in the report of an exam. */
  examTip?: string;
  /** The slip is something left undone, so unfinished work can look the same. */
  isOmission?: true;
  /** The accuracy of drills recognizes the slip. */
  isInDrills?: true;
}

/** The keys are saved with results, so they never change. */
const descriptions = {
  namespace: {
    title: 'Wrong namespace',
    mistake: 'An object was created in the wrong namespace',
    habit: 'Type the namespace before the verb: `k -n NAMESPACE create ...`',
    examTip: 'Start each task with `kubectl config set-context --current --namespace NAME`.',
    isInDrills: true,
  },
  machine: {
    title: 'Wrong host',
    mistake: 'A change was made on the wrong host',
    habit: 'Compare the host in the prompt, and the node in your command, with the task.',
    examTip: 'Check the hostname in the prompt before you make a change.',
    isInDrills: true,
  },
  name: {
    title: 'Wrong name',
    mistake: 'An object name was misspelled',
    habit: 'Copy names from the task.',
    isInDrills: true,
  },
  file: {
    title: 'Wrong file',
    mistake: 'A file had the wrong name or location',
    habit: 'Copy paths from the task.',
    isInDrills: true,
  },
  unwritten: {
    title: 'Empty answer file',
    mistake: 'A required file was missing or empty',
    habit: 'Print an answer file with `cat` after you write it.',
    examTip: 'Before you move on, check whether the task requires an output file.',
    isOmission: true,
    isInDrills: true,
  },
  anew: {
    title: 'Object recreated',
    mistake: 'An object was recreated instead of updated',
    habit: 'Update objects in place with `kubectl edit`, `patch`, or `set`.',
  },
  changed: {
    title: 'Unwanted change',
    mistake: 'A resource that had to remain unchanged was modified or deleted',
    habit: 'Make only the changes that the task requires.',
    isInDrills: true,
  },
  reboot: {
    title: 'Lost after a reboot',
    mistake: 'A change did not persist across a reboot',
    habit: 'Save settings in a file under /etc, and enable services with `systemctl enable`.',
    isOmission: true,
  },
  allowed: {
    title: 'Too many permissions',
    mistake: 'More permissions were granted than required',
    habit: 'Use `kubectl auth can-i --as` to verify that other actions are denied.',
    isOmission: true,
  },
  value: {
    title: 'Wrong or missing value',
    mistake: 'A value differed from the task',
    habit: 'Find each value of the task in your command before you press Enter.',
    isInDrills: true,
  },
  unapplied: {
    title: 'Edit not applied',
    mistake: 'An edit was not applied, or not followed by a restart',
    habit: 'After you save a file, apply it or restart its program.',
    isOmission: true,
  },
  error: {
    title: 'Unnoticed error',
    mistake: 'A command failed, and was not repeated',
    habit: 'Read the output of each command before you type the next one.',
    isOmission: true,
  },
  unverified: {
    title: 'Not verified',
    mistake: 'A wrong answer was not verified',
    habit: 'End each task with a command that shows the result, such as `kubectl describe`.',
    isOmission: true,
  },
  omitted: {
    title: 'Requirement left out',
    mistake: 'A numbered requirement was left out',
    habit: 'Before you submit, read the task again and verify each numbered item.',
    isOmission: true,
  },
} satisfies Record<string, SlipDescription>;

export type SlipKind = keyof typeof descriptions;

export const slipDescriptions: Readonly<Record<SlipKind, SlipDescription>> = descriptions;

export const isSlipKind = (name: string): name is SlipKind => Object.hasOwn(descriptions, name);

export const listSlipKinds = (): SlipKind[] => Object.keys(descriptions).filter(isSlipKind);

/** A message of `locales/`, by its whole key. It is translated when it is shown, and a later release may lack it. */
export interface SlipSentence {
  key: string;
  params: Readonly<Record<string, string | number | SlipSentence>>;
}

export const slipSentence = (name: string, params: SlipSentence['params'] = {}): SlipSentence => ({
  key: `slips.sentences.${name}`,
  params,
});

/** A proved slip, as it is saved with its result. It has no value of a Secret. */
export interface SavedSlip {
  kind: SlipKind;
  command?: string;
  /** The line that works in place of `command`. Only a drill knows it. */
  correction?: string;
  sentence?: SlipSentence;
  /** What it cost, out of the task's 100 points. */
  points: number;
}

/** A kind counts once for each task, so the first slip of each is kept. */
export const mergeSlips = (...lists: (readonly SavedSlip[] | undefined)[]): SavedSlip[] =>
  lists.flatMap((list) => list ?? []).filter((slip, i, all) => all.findIndex(({ kind }) => kind === slip.kind) === i);

/** The name of the round of drills in which a kind can happen. */
export const nameSlipRound = (kind: SlipKind): string => `slip-${kind}`;

export const parseSlipRound = (name: string): SlipKind | undefined =>
  listSlipKinds().find((kind) => nameSlipRound(kind) === name);
