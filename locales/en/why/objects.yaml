# Sentences about any kind of object.
both: '{first} {second}'
missing: '{kind} {name} does not exist.'
missingIn: '{kind} {name} does not exist in namespace {namespace}.'
elsewhere: There is one with this name in namespace {namespace}.
similar: There is one named {name}.
