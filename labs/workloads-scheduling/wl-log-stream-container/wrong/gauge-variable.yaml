description: You also changed the environment of the gauge container, which may only get the volume mount.
breaks: [constraints]
after: kubectl set env deployment gauge -n estuary -c gauge LOG=file
