// The shell of the app's terminal.
export { createDrillShellOpener } from './drillShells.ts';
export { type ExamTabHandler, openExamShell } from './examShell.ts';
export { SavedTabs } from './savedTabs.ts';
export type { TerminalWindow } from '../system/terminalWindow.ts';
export { type RunningCommandLine, InteractiveShell } from './terminal.ts';
export type { LabCommandHandler, LabCommandResult } from './labCommand.ts';
