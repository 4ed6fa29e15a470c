// The JSON state of simulated hosts, and the functions that read and modify it.

export type { ApiAccess, ApiConnectionError, ContainerApiConnection, KubeletClient } from './apiConnection.ts';
export {
  type BoltDatabaseHeader,
  databaseFileSize,
  parseDatabaseFile,
  serializeDatabaseFile,
  truncateDatabaseFile,
} from './boltDatabase.ts';
export { capabilityMask, capabilityNames, hasCapability } from './capabilities.ts';
export {
  captureExchange,
  drainCapture,
  endCapture,
  findConnectionFailure,
  findPacketDrop,
  findPacketPaths,
  isCapturing,
  readPodCapture,
  startCapture,
  traceExchangesOnHost,
} from './captures.ts';
export { listConnections } from './connections.ts';
export type { ApiClientStatus, LeaderElectionCandidate } from './controlPlane.ts';
export { deferPod, findDeferredPod, hasLoadedPod, type PodPrograms } from './deferredPods.ts';
export { aptListsDirectory, debianList, kubernetesList } from './disk/aptLists.ts';
export {
  baseFileAt,
  executableFile,
  listBaseDirectory,
  listBasePathsBelow,
  parseExecutableName,
  removeBaseFile,
  restorePackageFiles,
  sysctlNameForPath,
} from './disk/index.ts';
export { programFilesByPackage } from './disk/packageFiles.ts';
export { initialUnitFiles, unitFilesByPackage } from './disk/units.ts';
export {
  cleanPath,
  exists,
  fileAt,
  isDirectory,
  listDirectory,
  makeDirectory,
  openMarkOf,
  pathsBelow,
  readFile,
  removeFile,
  writeFile,
} from './files.ts';
export { emptyFilter, type FilterRule, type PacketCounter, type PacketFilter } from './filterRules.ts';
export { parseArgvFlags, parseProgramFlags } from './flags.ts';
export { getHaproxyBackends, haproxyConfigPath, listRequiredServers, parseHaproxyPorts } from './haproxy.ts';
export { parseHostsFile } from './hostsFile.ts';
export { recordIgnoredRules } from './ignoredRules.ts';
export { appendJournalEntry, lastOccurrenceOf, linesOfEntry, readJournal } from './journal.ts';
export {
  kernelBootSteps,
  listFstabSwaps,
  listSysctlFiles,
  loadModule,
  normalizeModuleName,
  normalizeSysctlName,
  parseSysctlFile,
  recordSysctlNotices,
  setParameter,
  unloadModule,
} from './kernel.ts';
export { getKernelInfo, type KernelInfo } from './kernelInfo.ts';
export { logOomKill } from './kernelLog.ts';
export type { LegacyBehavior } from './kubeletState.ts';
export {
  interfaceAddressOf,
  linksOf,
  type NetworkLink,
  type NetworkRoute,
  podLinksOf,
  podNetworkOf,
  podRoutesOf,
  routesOf,
} from './links.ts';
export {
  appendLog,
  type ContainerLogLine,
  logPathOf,
  openLog,
  parseContainerLog,
  podLogDirectoryOf,
  removeContainerLog,
  removePodLogs,
} from './logFiles.ts';
export { bindMountDirectory, mountTmpfs, unmount } from './manualMounts.ts';
export { parseKibibytes, swapAreaKiB, systemMemoryBytes } from './memory.ts';
export { type MountEntry, mountAt, mountsOf, rootDiskOf } from './mounts.ts';
export { listNeighbors, type NeighborEntry } from './neighbors.ts';
export { findHostOfNode, nodeNameOf } from './nodeName.ts';
export { formatSettingNotice, logUnitNotices, recordNotices } from './notices.ts';
export { canDropPackets, matchesPort } from './packetFilter.ts';
export { observedClientIp } from './packetPath.ts';
export type { CapturedExchange, InterfaceCrossing } from './packetTypes.ts';
export { fallbackPidOf, nextPid } from './pids.ts';
export type {
  ContainerConfig,
  ContainerRun,
  ContainerSlot,
  FileWrite,
  HostPod,
  ProbeRecord,
  Sandbox,
  SandboxConfig,
} from './podState.ts';
export { finishHostReboot, runBootSequence, shutDownHost } from './power.ts';
export {
  commOf,
  findCommandLine,
  findProgramByArgv,
  type HostProcess,
  isAlive,
  type LaunchedProgram,
  listHostPrograms,
  mainPid,
  processesOf,
  reservedPids,
} from './processes.ts';
export {
  cgroupOf,
  createHostProcFilesystem,
  exeOf,
  inodeOf,
  listProcDirectory,
  type ProcessDetails,
  type ProcessPrivileges,
  type ProcFilesystem,
  processFileAt,
} from './processFiles.ts';
export { type ContainerUsageLookup, getProcessUsage, type ProcessUsage } from './processUsage.ts';
export { listRecurringLines, type RecurringLine, setRecurringLines } from './recurringLines.ts';
export {
  initialReleaseOf,
  installedReleaseOf,
  installedVersionOf,
  kubectlVersionOf,
  kubeletReleaseOf,
  kubeletVersionOf,
} from './release.ts';
export {
  additionalSchedulerName,
  findRunOfProgram,
  hasUncheckedApiClient,
  invalidateRunIndex,
  listApiClientRuns,
  listComponentRuns,
  summarizePod,
} from './runIndex.ts';
export { stopSandbox } from './sandbox.ts';
export { exitContainerRun, sendSignal } from './signals.ts';
export { postponeHostTimers } from './sleep.ts';
export { type ListeningSocket, socketsForPorts } from './sockets.ts';
export { buildSpawnFailure, findSpawnFailure, followLinks, programNameAt } from './spawning.ts';
export type {
  HostFacts,
  HostFile,
  HostImage,
  HostState,
  InstalledPackage,
  JournalEntry,
  KernelState,
} from './state.ts';
export { escapeUnitPath } from './swapUnits.ts';
export type { SystemdUnit } from './unit.ts';
export {
  adminUnitFilePath,
  dropInsOf,
  fragmentPathOf,
  hasChangedOnDisk,
  readUnitDefinition,
  unitDependenciesOf,
  unitEnvironmentOf,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
  unitNames,
  wantedBy,
  wantsSymlinkPath,
} from './unitFiles.ts';
export {
  exitStatusName,
  hasBadSetting,
  isActive,
  listPendingRestarts,
  recordUnitExit,
  reloadUnits,
  restartPolicyOf,
  restartUnitIfDue,
  startUnit,
  stopUnit,
  type UnitExit,
  type UnitStartError,
  unitResultOf,
} from './units.ts';
export { uidOf } from './users.ts';
