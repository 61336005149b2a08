kafka-topics --create --topic t --replica-assignment 1:2:3
docker pause kafka2
.power kafka1
docker unpause kafka2
.advance 30s
kafka-topics --describe
