# A first try wrote the last 10 lines, and the right 15 lines were then appended with >>, so the file has 25 lines.
kubectl -n aurora logs archive collector | tail >> ~/extract.log
wc -l ~/extract.log
kubectl -n aurora logs archive collector | tail -15 >> ~/extract.log
