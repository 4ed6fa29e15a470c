# You also uninstalled the pending release.
#breaks constraints
helm uninstall __NAME__ -n harbour
echo __STUCK__ night > pending.txt
helm uninstall __STUCK__ -n night
