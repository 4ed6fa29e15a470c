description: You left the node cordoned.
breaks: [3]
after: kubectl cordon __NODE__
