terminating: PVC {name}은(는) 삭제 중이지만 {pod} 파드가 사용을 멈출 때까지 남아 있습니다.
unused: PVC {name}의 Pending 상태는 정상입니다. 스토리지클래스가 WaitForFirstConsumer 모드이고 아직 이를 사용하는 파드가 없습니다.
waitsForPod: PVC {name}은(는) {pod} 파드가 스케줄링된 뒤에 바인딩됩니다.
requests: PVC {name}이(가) 바인딩되지 않았습니다. 요청 내용은 클래스 {class}, {size}, {modes}입니다.
requestsNoClass: PVC {name}이(가) 바인딩되지 않았습니다. 클래스 없이 {size}, {modes}을(를) 요청합니다.
closest: 가장 근접한 퍼시스턴트볼륨은 {phase} 상태의 {volume}입니다.
offersOnly: PVC {name}은(는) {wanted}을(를) 요청하지만 퍼시스턴트볼륨 {volume}은(는) {offered}만 제공합니다.
differs: '{field} 값이 PVC {name}에서는 {wanted}, 퍼시스턴트볼륨 {volume}에서는 {offered}입니다.'
selector: PVC {name}의 셀렉터는 {wanted}이지만 퍼시스턴트볼륨 {volume}의 레이블은 {offered}입니다.
released: 퍼시스턴트볼륨 {volume}이(가) 삭제된 PVC {other}을(를) 아직 참조하여 PVC {name}에 바인딩될 수 없습니다.
reserved: 퍼시스턴트볼륨 {volume}이(가) PVC {other}용으로 예약되어 PVC {name}에 바인딩될 수 없습니다.
taken: 퍼시스턴트볼륨 {volume}은(는) 이미 PVC {other}에 바인딩되었고, PVC {name}에 맞는 다른 볼륨이 없습니다.
deleted: 퍼시스턴트볼륨 {volume}이(가) 삭제 중이어서 PVC {name}에 바인딩될 수 없습니다.
noNode: 퍼시스턴트볼륨 {volume}의 노드 어피니티에 맞으면서 파드를 실행할 수 있는 노드가 없습니다.
noVolume: PVC에 맞는 사용 가능한 퍼시스턴트볼륨이 없습니다.
noVolumeOfClass: 클래스가 {class}인 사용 가능한 퍼시스턴트볼륨이 없습니다.
staticClass: 스토리지클래스 {class}에는 프로비저너가 없고, 이 클래스의 사용 가능한 퍼시스턴트볼륨도 없습니다.
emptyClass: storageClassName이 빈 문자열이면 동적 프로비저닝이 꺼지며, 클래스가 없는 사용 가능한 퍼시스턴트볼륨도 없습니다.
noDefault: PVC {name}에 스토리지클래스가 지정되지 않았고 클러스터에 기본 스토리지클래스도 없습니다.
newVolume: 새 퍼시스턴트볼륨
provisioner: 스토리지클래스 {class}의 볼륨은 프로비저너 {provisioner}이(가) 생성합니다.
noProvisioner: 스토리지클래스 {class}에 지정된 프로비저너 {provisioner}이(가) 설치되어 있지 않습니다.
refused: '프로비저너 {provisioner}이(가) PVC를 거부합니다: {message}.'
volumeInUse: "PersistentVolume {name}은(는) 삭제 중이지만 PVC {claim}이(가) 바인딩되어 있는 동안에는 남아 있습니다."
reclaimFailed: 'PersistentVolume {name} 볼륨이 해제되었지만 반환 정책 실행에 실패했습니다: {message}. 볼륨과 데이터를 직접 삭제하고, 이런 볼륨에는 Retain 정책을 사용하세요.'
missingFile: '서버가 {volume} 볼륨에서 {path} 파일을 찾지만 그런 파일이 없습니다.'
fileOnHost: '{file} 파일은 {other}에 있습니다.'
otherNode: '{volume} 볼륨은 {pod} 파드가 실행되는 {node} 노드의 디렉터리이지만 {file} 파일은 {other}에 있습니다. 호스트끼리는 파일을 공유하지 않습니다.'
noIndex: '{volume} 볼륨에 인덱스 파일 {path}이(가) 없으며, nginx는 인덱스 파일이 없는 디렉터리에 403을 반환합니다. 볼륨은 마운트 경로에 있던 이미지의 파일을 가립니다.'
bypassesScheduler: 파드 {pod}에 nodeName이 설정되어 스케줄러를 거치지 않습니다. WaitForFirstConsumer에서는 스케줄러만 PVC {name}의 바인딩을 시작합니다. 대신 nodeSelector를 사용하세요.
