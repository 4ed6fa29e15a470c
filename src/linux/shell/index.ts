// The simulated shell, used on hosts and in the learner's terminal.

export { parseResolvConf } from '../host/resolvConf.ts';
export { accountNameOf, credentialsOf, homeOf, supplementaryGroupsOf } from './accounts.ts';
export { syncCommand } from './builtins/helpers.ts';
export { builtinNames } from './builtins/index.ts';
export { takeJobNotices } from './builtins/jobs.ts';
export { byteLength, fromBytes, toBytes } from './bytes.ts';
export type { LoopCheckpoint, ResumableLoop } from './checkpointTypes.ts';
export { reportCrash } from './crash.ts';
export { logFileAccess } from './effects.ts';
export {
  compareFileContents,
  type FileGrowth,
  type FileInfo,
  type FillMode,
  type ShellFileSystem,
} from './fileSystem.ts';
export { type FileSystemUser, HostFiles } from './files.ts';
export { ShellExit } from './flow.ts';
export { findProgram, shellDialectOptions } from './lookup.ts';
export { deriveCall, FileError, tryReadFile } from './machine.ts';
export { networkEnvironmentOf, toConnectResult } from './networkEnvironment.ts';
export type { CaptureHandle, PingResult } from './networkTypes.ts';
export { compileGlob, resolveShellPath } from './patterns.ts';
export type {
  DriverProgram,
  DriverWait,
  PagerWait,
  ShellEditorResult,
  ShellEditorWait,
  ShellPosition,
  ShellProgram,
  ShellWait,
  ShellWaitResult,
} from './program.ts';
export { type CompiledRegex, compilePerlRegex, isPatternError } from './regexp/index.ts';
export {
  formatGoLookupError,
  inHosts,
  type LookupFailure,
  listSearchNames,
  lookUpAddress,
  queryDnsServer,
  queryDnsServers,
  resolveSearchNames,
  reverseLookupName,
} from './resolver.ts';
export { runScriptFromInput } from './scriptInput.ts';
export { firstShellPid, ShellInterpreter } from './shell.ts';
export { signalName, signalNumber } from './signals.ts';
export { checkStorageLimit, checkStreamLimit } from './storageLimit.ts';
export {
  CallbackSink,
  type InputSource,
  type OutputSink,
  type ReadingShell,
  readAll,
  readLine,
  TerminalSource,
  TextSource,
  write,
} from './streams.ts';
export { isIncompleteCommand } from './syntax.ts';
export { systemOf } from './system.ts';
export type { OpenSocket, VisibleProcess } from './systemTypes.ts';
export { ShellInterrupted, ShellSuspended, ShellTask } from './tasks.ts';
export { dateText } from './tools/dates.ts';
export { helpTextOf } from './tools/help/index.ts';
export { tools } from './tools/index.ts';
export { dnsResponseLength, questionLength } from './tools/names/lengths.ts';
export { unknownHostMessage } from './tools/network/connectFailures.ts';
export {
  compileOptionSpecs,
  OptionError,
  parseToolOptions,
  printToolError,
  type ToolOptions,
  UnsimulatedOptionError,
} from './tools/options.ts';
export { defineOptionTable, isOptionOf, isRealOption, reportUnsimulated } from './tools/realOptions.ts';
export { runChildProgram as runProgram } from './tools/runner.ts';
export { formatUptimeLine } from './tools/system/uptime.ts';
export { defineSyncTool, defineTool, splitIntoLines, tryFileOperation } from './tools/tool.ts';
export { checkServerCertificate, cipherOf, negotiateTls, tlsAlerts } from './tools/web/handshake.ts';
export {
  fetchHttpUrl,
  getRedirectTarget,
  httpReasonPhrase,
  parseUrl,
  serializeHttpRequest,
} from './tools/web/request.ts';
export type {
  CommandCall,
  ErrorFormatter,
  NetworkEnvironment,
  Shell,
  ShellCommand,
  ShellIo,
  ShellMachine,
  ShellWindowSize,
  SystemView,
} from './types.ts';
