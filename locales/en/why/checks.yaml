# The first failing check of the open lab or tutorial step.
fails: The check "{title}" fails.
stepFails: The tutorial step "{title}" is not complete.
expected: 'Expected: {expected}.'
found: 'Found: {found}.'
absent: 'Found: {found}'
checkAgain: Compare this with the task, and run `cka-lab check` again. `cka-lab hint` gives a hint.
hint: Compare this with the text of the step. In the tutorial, {hintKey} gives a hint.
remove: The object already exists with different settings. Run `{command}`, and create it again.
instead: Run `{command}`.
pending: 'The tutorial step "{title}" completes over time, so wait. Expected: {expected}.'
noOutput: The tutorial step "{title}" waits for the output of a command, and no command has printed it yet. Compare your command with the step. In the tutorial, {hintKey} gives a hint.
stepDone: Nothing is unhealthy, and the tutorial step "{title}" is complete.
allPass: Nothing is unhealthy, and all checks pass. Run `cka-lab check` to record the result.
afterRestart: "This fails after a restart, which the check tries on a copy of the cluster. {cause}"
afterTest: "This fails after the test that the check runs on a copy of the cluster. {cause}"
