# Sentences about any kind of object.
both: '{first} {second}'
missing: '{kind} {name} does not exist.'
missingIn: '{kind} {name} does not exist in namespace {namespace}.'
elsewhere: There is one with this name in namespace {namespace}.
similar: There is one named {name}.
finalizers: "{object} was deleted, but stays until its finalizers are removed: {finalizers}."
waitsFor: "{object} is being deleted, and waits for the deletion of {dependent}."
deleting: "{object} is being deleted."
phase: '{object} is in the phase {phase}.'
condition: '{object} has the condition {type}={status}: {message}'
conditionWithoutMessage: '{object} has the condition {type}={status}.'
warning: '{object} has had the warning Event {reason}: {message}'
