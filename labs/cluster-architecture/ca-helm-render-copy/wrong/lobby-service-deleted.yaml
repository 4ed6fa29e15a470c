description: You deleted the Service of the release lobby.
after: kubectl delete service lobby-postcard -n hotel
