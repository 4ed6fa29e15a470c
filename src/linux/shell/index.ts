// The simulated shell, used on hosts and in the learner's terminal.
export { credentialsOf, supplementaryGroupsOf, homeOf, accountNameOf } from './accounts.ts';
export { builtinNames } from './builtins/index.ts';
export { takeJobNotices } from './builtins/jobs.ts';
export { syncCommand } from './builtins/helpers.ts';
export { byteLength, fromBytes, toBytes } from './bytes.ts';
export { describeCrash, reportCrash } from './crash.ts';
export { ShellExit } from './flow.ts';
export { HostFiles, type FileSystemUser } from './files.ts';
export type { ResumableLoop, LoopCheckpoint } from './checkpointTypes.ts';
export type {
  CommandCall,
  ShellCommand,
  ShellMachine,
  ErrorFormatter,
  ShellWindowSize,
  Shell,
  ShellIo,
  SystemView,
  NetworkEnvironment,
} from './types.ts';
export { deriveCall, FileError, tryReadFile } from './machine.ts';
export { compareFileContents, type FileGrowth, type FileInfo, type ShellFileSystem } from './fileSystem.ts';
export { compileGlob, resolveShellPath } from './patterns.ts';
export { isPatternError, type CompiledRegex, compilePerlRegex } from './regexp/index.ts';
export { firstShellPid, ShellInterpreter } from './shell.ts';
export { runScriptFromInput } from './scriptInput.ts';
export { signalName, signalNumber } from './signals.ts';
export { isIncompleteCommand } from './syntax.ts';
export {
  CallbackSink,
  readAll,
  readLine,
  type OutputSink,
  type InputSource,
  type ReadingShell,
  TerminalSource,
  TextSource,
  write,
} from './streams.ts';
export type {
  ShellWaitResult,
  ShellWait,
  ShellEditorResult,
  ShellEditorWait,
  DriverProgram,
  DriverWait,
  PagerWait,
  ShellPosition,
  ShellProgram,
} from './program.ts';
export { ShellInterrupted, ShellSuspended, ShellTask } from './tasks.ts';
export { findProgram, shellDialectOptions } from './lookup.ts';
export type { OpenSocket, VisibleProcess } from './systemTypes.ts';
export { systemOf } from './system.ts';
export { tools } from './tools/index.ts';
export { helpTextOf } from './tools/help/index.ts';
export { dateText } from './tools/dates.ts';
export {
  printToolError,
  compileOptionSpecs,
  OptionError,
  type ToolOptions,
  parseToolOptions,
  UnsimulatedOptionError,
} from './tools/options.ts';
export { defineOptionTable, isOptionOf, isRealOption, reportUnsimulated } from './tools/realOptions.ts';
export { formatUptimeLine } from './tools/system/uptime.ts';
export { tryFileOperation, splitIntoLines, defineSyncTool, defineTool } from './tools/tool.ts';
export {
  listSearchNames,
  queryDnsServer,
  queryDnsServers,
  inHosts,
  isIPv4Literal,
  resolveHostname,
  reverseLookupName,
  parseResolvConf,
  resolveSearchNames,
} from './resolver.ts';
export { dnsResponseLength, questionLength } from './tools/names/lengths.ts';
export type { CaptureHandle, PingResult } from './networkTypes.ts';
export { toConnectResult, networkEnvironmentOf } from './networkEnvironment.ts';
export { cipherOf, negotiateTls, checkServerCertificate } from './tools/web/handshake.ts';
export {
  fetchHttpUrl,
  getRedirectTarget,
  parseUrl,
  httpReasonPhrase,
  serializeHttpRequest,
} from './tools/web/request.ts';
export { encodeIPv6Address, formatIPv6Bytes } from './tools/tcpdump/bytes.ts';
export { runChildProgram as runProgram } from './tools/runner.ts';
export { checkStorageLimit } from './storageLimit.ts';
export { logFileAccess } from './effects.ts';
