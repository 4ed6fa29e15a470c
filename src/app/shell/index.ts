// The shell of the app's terminal.

export type { TerminalWindow } from '../system/terminalWindow.ts';
export { createDrillShellOpener } from './drillShells.ts';
export { type ExamTabHandler, openExamShell } from './examShell.ts';
export type { LabCommandHandler, LabCommandResult } from './labCommand.ts';
export { SavedTabs } from './savedTabs.ts';
export { InteractiveShell, type RunningCommandLine } from './terminal.ts';
