// Sample output of CLUSTER NODES, for users who have no cluster to paste. It is invented: two of its three
// masters are in zone a.
export const exampleClusterNodes = `9e94ee0ea70355c34b7a8028fcebe09cf3887749 10.0.1.10:6379@16379,cache-0.az-a.example master - 0 1776273828518 1 connected 0-5460
eb31a3009f03e3c7133a64079dcf94c555b7e630 10.0.1.11:6379@16379,cache-1.az-a.example master - 0 1776273828117 2 connected 5461-10922
219cea9784e24524de86cbba4364565f2a1cec31 10.0.2.12:6379@16379,cache-2.az-b.example myself,master - 0 0 3 connected 10923-16383
b04e02479bf56aa56a94b93d1d7b8533443a66aa 10.0.2.13:6379@16379,cache-3.az-b.example slave 9e94ee0ea70355c34b7a8028fcebe09cf3887749 0 1776273827126 1 connected
de419a346dbdcd776d0bce015419cf1b4152728b 10.0.3.14:6379@16379,cache-4.az-c.example slave eb31a3009f03e3c7133a64079dcf94c555b7e630 0 1776273828518 2 connected
7b1abc2baa71f8d7d3f2162d15519f30ae7ae508 10.0.1.15:6379@16379,cache-5.az-a.example slave 219cea9784e24524de86cbba4364565f2a1cec31 0 1776273827000 3 connected
`;
