notSimulated: '랩의 한계입니다. 다음 항목은 시뮬레이션되지 않습니다: {subject}. {alternative}'
notSimulatedWithoutAlternative: '랩의 한계입니다. 다음 항목은 시뮬레이션되지 않습니다: {subject}. 이 단계를 건너뛰거나 실제 클러스터를 사용하세요.'
lab: 시뮬레이터
reported: '{object} 오브젝트가 시뮬레이션되지 않는 기능을 사용한다고 컨트롤러가 보고합니다.'
