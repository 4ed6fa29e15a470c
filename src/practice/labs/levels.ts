// The three levels of labs, generated tasks and incidents. IDs and `--json` have their numbers, and learners see their names.

export const levelNames = ['easy', 'exam', 'hard'] as const;

export type LevelName = (typeof levelNames)[number];

export const levelNameOf = (level: number): LevelName => levelNames[level - 1] as LevelName;
