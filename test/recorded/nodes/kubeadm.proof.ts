import { testTopic } from '../recordings.ts';

testTopic('nodes/kubeadm');
