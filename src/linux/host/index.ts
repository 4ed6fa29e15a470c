// The JSON state of simulated hosts, and the functions that read and modify it.
export { findHostOfNode, nodeNameOf } from './nodeName.ts';
export { parseHostsFile } from './hostsFile.ts';
export {
  baseFileAt,
  listBasePathsBelow,
  listBaseDirectory,
  executableFile,
  parseExecutableName,
  removeBaseFile,
  restorePackageFiles,
  sysctlNameForPath,
} from './disk/index.ts';
export { getHaproxyBackends, parseHaproxyPorts, haproxyConfigPath, listRequiredServers } from './haproxy.ts';
export {
  startCapture,
  endCapture,
  captureExchange,
  readPodCapture,
  isCapturing,
  findConnectionFailure,
  findPacketDrop,
  findPacketPaths,
  traceExchangesOnHost,
  drainCapture,
} from './captures.ts';
export { listConnections } from './connections.ts';
export {
  databaseFileSize,
  truncateDatabaseFile,
  type BoltDatabaseHeader,
  parseDatabaseFile,
  serializeDatabaseFile,
} from './boltDatabase.ts';
export {
  exists,
  fileAt,
  isDirectory,
  listDirectory,
  makeDirectory,
  pathsBelow,
  readFile,
  removeFile,
  writeFile,
} from './files.ts';
export { type ProcessUsage, getProcessUsage, type ContainerUsageLookup } from './processUsage.ts';
export { parseArgvFlags, parseProgramFlags } from './flags.ts';
export { formatSettingNotice, logUnitNotices, recordNotices } from './notices.ts';
export { unitEnvironmentOf } from './unitFiles.ts';
export {
  appendLog,
  removeContainerLog,
  removePodLogs,
  parseContainerLog,
  podLogDirectoryOf,
  type ContainerLogLine,
  logPathOf,
  openLog,
} from './logFiles.ts';
export { linesOfEntry, appendJournalEntry, lastOccurrenceOf, readJournal } from './journal.ts';
export {
  kernelBootSteps,
  loadModule,
  normalizeModuleName,
  listSysctlFiles,
  normalizeSysctlName,
  parseSysctlFile,
  recordSysctlNotices,
  setParameter,
  listFstabSwaps,
  unloadModule,
} from './kernel.ts';
export { logOomKill } from './kernelLog.ts';
export { type KernelInfo, getKernelInfo } from './kernelInfo.ts';
export {
  type NetworkLink,
  interfaceAddressOf,
  linksOf,
  podLinksOf,
  podNetworkOf,
  podRoutesOf,
  type NetworkRoute,
  routesOf,
} from './links.ts';
export { parseKibibytes } from './memory.ts';
export { type NeighborEntry, listNeighbors } from './neighbors.ts';
export { bindMountDirectory, mountTmpfs, unmount } from './manualMounts.ts';
export { rootDiskOf, type MountEntry, mountAt, mountsOf } from './mounts.ts';
export type { CapturedExchange, InterfaceCrossing } from './packetTypes.ts';
export { emptyFilter, type PacketCounter, type FilterRule, type PacketFilter } from './filterRules.ts';
export { aptListsDirectory, debianList, kubernetesList } from './disk/aptLists.ts';
export { swapAreaKiB } from './memory.ts';
export { escapeUnitPath } from './swapUnits.ts';
export { canDropPackets } from './packetFilter.ts';
export { nextPid, fallbackPidOf } from './pids.ts';
export { observedClientIp } from './packetPath.ts';
export { runBootSequence, finishHostReboot, shutDownHost } from './power.ts';
export {
  findCommandLine,
  commOf,
  isAlive,
  mainPid,
  type HostProcess,
  type LaunchedProgram,
  processesOf,
  listHostPrograms,
  findProgramByArgv,
  reservedPids,
} from './processes.ts';
export {
  additionalSchedulerName,
  findRunOfProgram,
  hasUncheckedApiClient,
  invalidateRunIndex,
  listApiClientRuns,
  listComponentRuns,
  summarizePod,
} from './runIndex.ts';
export { deferPod, findDeferredPod, hasLoadedPod, type PodPrograms } from './deferredPods.ts';
export {
  cgroupOf,
  type ProcessDetails,
  exeOf,
  inodeOf,
  type ProcFilesystem,
  processFileAt,
  listProcDirectory,
  createHostProcFilesystem,
  type ProcessPrivileges,
} from './processFiles.ts';
export { stopSandbox } from './sandbox.ts';
export { exitContainerRun, sendSignal } from './signals.ts';
export { postponeHostTimers } from './sleep.ts';
export { type ListeningSocket, socketsForPorts } from './sockets.ts';
export type { ApiAccess, ApiConnectionError, ContainerApiConnection, KubeletClient } from './apiConnection.ts';
export { listRecurringLines, type RecurringLine, setRecurringLines } from './recurringLines.ts';
export type { LeaderElectionCandidate, ApiClientStatus } from './controlPlane.ts';
export type {
  HostFacts,
  HostFile,
  HostImage,
  HostState,
  JournalEntry,
  KernelState,
  InstalledPackage,
} from './state.ts';
export type { FileWrite } from './podState.ts';
export type {
  ContainerConfig,
  ContainerRun,
  ContainerSlot,
  HostPod,
  ProbeRecord,
  Sandbox,
  SandboxConfig,
} from './podState.ts';
export { initialUnitFiles, unitFilesByPackage } from './disk/units.ts';
export {
  readUnitDefinition,
  dropInsOf,
  unitFileNameOf,
  fragmentPathOf,
  hasChangedOnDisk,
  unitKeyOf,
  wantsSymlinkPath,
  adminUnitFilePath,
  unitDependenciesOf,
  unitFileState,
  unitNames,
  wantedBy,
} from './unitFiles.ts';
export { buildSpawnFailure, findSpawnFailure, followLinks, programNameAt } from './spawning.ts';
export type { SystemdUnit } from './unit.ts';
export {
  recordUnitExit,
  isActive,
  reloadUnits,
  restartUnitIfDue,
  restartPolicyOf,
  listPendingRestarts,
  unitResultOf,
  type UnitStartError,
  startUnit,
  exitStatusName,
  stopUnit,
  type UnitExit,
  hasBadSetting,
} from './units.ts';
export { capabilityMask, capabilityNames, hasCapability } from './capabilities.ts';
export { uidOf } from './users.ts';
export {
  initialReleaseOf,
  installedReleaseOf,
  installedVersionOf,
  kubectlVersionOf,
  kubeletReleaseOf,
  kubeletVersionOf,
} from './release.ts';
export { programFilesByPackage } from './disk/packageFiles.ts';
export type { LegacyBehavior } from './kubeletState.ts';
