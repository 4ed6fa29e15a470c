// Lets a search find English content by Korean terms. The terms follow kubernetes.io/ko, plus common variants.

// biome-ignore format: a table with one group on each line
const koreanByEnglish: Readonly<Record<string, string>> = {
  pod: '파드 포드 팟', node: '노드', cluster: '클러스터', namespace: '네임스페이스', container: '컨테이너',
  deployment: '디플로이먼트 배포', replicaset: '레플리카셋', replica: '레플리카', daemonset: '데몬셋',
  statefulset: '스테이트풀셋', job: '잡', cronjob: '크론잡', rollout: '롤아웃 롤링', rollback: '롤백',
  workload: '워크로드', sidecar: '사이드카', init: '초기화', static: '스태틱 정적', image: '이미지',
  service: '서비스', endpoint: '엔드포인트', ingress: '인그레스', egress: '이그레스', gateway: '게이트웨이',
  network: '네트워크 네트워킹', policy: '폴리시 정책', port: '포트', nodeport: '노드포트', route: '라우트 라우팅',
  loadbalancer: '로드밸런서', proxy: '프록시', dns: '도메인', storage: '스토리지 저장소', volume: '볼륨',
  persistent: '퍼시스턴트 영구', claim: '클레임', storageclass: '스토리지클래스', class: '클래스', mount: '마운트',
  configmap: '컨피그맵 콘피그맵', secret: '시크릿', environment: '환경', variable: '변수', config: '설정 구성',
  role: '롤 역할', binding: '바인딩', rbac: '권한 인가', account: '어카운트 계정', user: '사용자',
  certificate: '인증서', security: '보안 시큐리티', context: '컨텍스트', label: '레이블 라벨', selector: '셀렉터',
  annotation: '어노테이션', taint: '테인트', toleration: '톨러레이션', affinity: '어피니티', priority: '우선순위',
  scheduler: '스케줄러', schedul: '스케줄링 스케줄', controller: '컨트롤러', control: '컨트롤', plane: '플레인',
  server: '서버', kubelet: '쿠블렛 큐블릿', runtime: '런타임', drain: '드레인', cordon: '코든',
  upgrade: '업그레이드', backup: '백업', restore: '복원 복구', snapshot: '스냅샷', install: '설치',
  probe: '프로브', readiness: '준비성 레디니스', liveness: '활성 라이브니스', log: '로그', event: '이벤트',
  resource: '리소스 자원', quota: '쿼터', limit: '리밋 제한', request: '요청', memory: '메모리',
  scal: '스케일링 스케일', autoscal: '오토스케일링 오토스케일러', helm: '헬름', chart: '차트',
  kustomize: '커스터마이즈', operator: '오퍼레이터', manifest: '매니페스트', edit: '편집', incident: '인시던트',
  troubleshooting: '트러블슈팅 장애', easy: '쉬움', exam: '실전', hard: '어려움', solved: '해결', due: '복습',
  glossary: '용어집 용어', what: '무엇 무엇인가 무엇인가요 뭐야 뭔가요',
};

/** Longest first, so that a compound is split at its longest terms. */
const terms = Object.entries(koreanByEnglish)
  .flatMap(([english, variants]) => variants.split(' ').map((korean) => ({ korean, english })))
  .sort((a, b) => b.korean.length - a.korean.length);

const particle = /^(?:[이가은는을를의에와과로도들]|에서|으로|이?란)?$/;

/** Returns the English terms of a word that consists of known terms and at most one particle. */
function translateWord(word: string): string[] | undefined {
  for (const { korean, english } of terms) {
    if (!word.startsWith(korean)) continue;
    const rest = word.slice(korean.length);
    const others = particle.test(rest) ? [] : translateWord(rest);
    if (others) return [english, ...others];
  }
  // The user may still be typing the term.
  const started = word.length > 1 ? terms.findLast(({ korean }) => korean.startsWith(word)) : undefined;
  return started && [started.english];
}

/** Replaces the Korean terms in a query with English ones. Unknown words are kept. */
export const translateKoreanTerms = (query: string): string =>
  query.normalize('NFC').replace(/[가-힣]+/g, (word, index: number, text: string) => {
    const english = translateWord(word)?.join(' ');
    return english === undefined ? word : /\S/.test(text.charAt(index - 1)) ? ` ${english}` : english;
  });
