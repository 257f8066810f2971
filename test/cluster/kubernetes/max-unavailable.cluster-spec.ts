import { chart } from '../../helm/chart';
import { withoutCondaTools } from '../../support/runner/conda-tools';
import { describeUnless } from '../../support/runner/skip-reasons';
import { ControlPlane } from './control-plane';
import { Kubelet } from './kubelet';

const skipReason =
  withoutCondaTools('deploy', 'helm') ??
  withoutCondaTools('kubernetes', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl');

describeUnless(skipReason, 'the chart with the MaxUnavailableStatefulSet feature gate', () => {
  let plane: ControlPlane;
  let kubelet: Kubelet;

  beforeAll(async () => {
    plane = await ControlPlane.start('MaxUnavailableStatefulSet=true');
    kubelet = new Kubelet(plane, 'default');
  });
  afterAll(() => kubelet.stop().finally(() => plane.stop()));

  const kubectl = (args: string) => plane.sh(`kubectl ${args} statefulset/config-guardian`);
  const uids = async () => (await kubelet.voters()).map(({ metadata }) => metadata.uid);

  it('keeps the quorum in a restart with one pod down, without the updater', async () => {
    await plane.sh(`helm install config-guardian ${chart} --set secret.existingSecret=secrets --wait`);
    expect(await kubectl('get -o jsonpath={..rollingUpdate}')).toBe('{"maxUnavailable":1,"partition":0}');
    const before = await uids();
    kubelet.minReady = 3;
    kubelet.conditionOf = ({ metadata }) => (metadata.name === 'config-guardian-0' ? 'unready' : 'healthy');
    await kubectl('wait --timeout 4m --for=jsonpath={.status.readyReplicas}=2');

    await kubectl('rollout restart');
    await kubectl('wait --timeout 4m --for=jsonpath={.status.observedGeneration}=2');
    expect(await uids()).toEqual(expect.arrayContaining(before.slice(1)));

    kubelet.conditionOf = () => 'healthy';
    await kubectl('rollout status --timeout 4m');
    expect([(await uids()).filter((uid) => before.includes(uid)), kubelet.minReady]).toEqual([[], 2]);
  });
});
