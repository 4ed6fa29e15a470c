description: You also cordoned the node, so a replacement Pod cannot be scheduled there.
breaks: [constraints]
after: kubectl cordon __NODE__
