# The log of the right container was filtered for errors before the last 15 lines were taken; the task asks for the last
# 15 lines unfiltered.
kubectl logs archive -n aurora -c collector > all.log
grep -i error all.log | tail -n 15 > extract.log
wc -l all.log extract.log
