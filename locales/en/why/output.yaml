# The output of cka-lab why, around the chain.
or: or
cause: 'Cause:'
where: 'Where:'
fix: 'Try:'
requestFailure: 'A request of this command got an error: {subject}'
failure: 'This command failed: {subject}'
symptom: 'Unhealthy: {subject}'
others: 'Other unhealthy objects:'
more: and {count} more
restore: To undo a change or a deletion, use Restore step ({menuKey} r).
again: Continue on your own, or run `cka-lab why` again for the next link. `--all` shows the whole chain.
ahead: The cluster is still changing. Some of this evidence will appear within {seconds} seconds.
failing: I could not find the cause with certainty.
healthy: No failure found in {subject}. If a connection or a request fails, run `cka-lab why -- COMMAND`.
allHealthy: No failure found in the nodes, workloads, volumes, Services and routes. If a command fails, run `cka-lab why -- COMMAND`.
starting: Nothing has to be fixed. This resolves by itself within {seconds} seconds, so wait and try again.
wait: This is still starting or recovering. Wait and try again.
disappears: The object is about to be deleted.
succeeds: The command succeeds on a copy of the cluster, so there is no failure to explain. Run `cka-lab why` without arguments to look for unhealthy objects.
failedEarlier: 'It printed `{error}`. No failure found now: the command succeeds on a copy of the cluster.'
failedDifferently: 'It printed `{error}`. It fails in another way now, so run it again before you ask for the cause.'
neverEnds: The command was still running after five simulated minutes, and nothing had failed. It waits or watches until it is interrupted.
untestedKind: I cannot test whether this {kind} works, and can only show its phase, failing conditions and warning Events, if it has any. Ask about an object that uses it, or run `cka-lab why -- COMMAND`.
unknownType: The server does not have a resource type "{type}". Run `kubectl api-resources` to list the types.
notFound: There is no {subject}.
didYouMean: There is no {subject}. Did you mean `cka-lab why {meant}`?
usage: 'Usage: cka-lab why [--all] [--json] [KIND/NAME [-n NAMESPACE] | -- COMMAND]'
realCluster: The current lab runs on a real cluster, and `cka-lab why` can only explain a simulated one. Start with `kubectl describe` and `kubectl events`.
suggestion: Run `cka-lab why` to trace a failure, one link at a time.
