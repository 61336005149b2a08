# A leader is cut off from the controller, and a follower is killed. `real/check` records this.
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2:3 --config min.insync.replicas=2
printf 'a\nb\n' | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t
.cut kafka1 kafka103
sleep 12
kafka-topics.sh --bootstrap-server localhost:9093 --describe --topic t
.heal
sleep 10
.produce t-0 c
docker kill kafka3
.produce t-0 --with acks=1 d
docker start kafka3
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning --max-messages 4
.consume t-0
